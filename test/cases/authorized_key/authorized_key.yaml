- name: updates a comment and preserves options and other keys
  setup: mkdir s; printf '# mine\nfrom="a b",no-pty ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ old\nssh-rsa AAAAB3NzaC1yc2EAAAA other\n' > s/k; chmod 600 s/k
  args: { user: root, path: $DIR/s/k, key: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ new one\n" }
  expect:
    change: [change $DIR/s/k]
    after: "# mine\nfrom=\"a b\",no-pty ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ new one\nssh-rsa AAAAB3NzaC1yc2EAAAA other\n"
  verify: test "$(stat -c %a s/k)" = 600 && test "$(ls -A s)" = k
- name: creates the directory and the file in exclusive mode
  args: { user: root, path: $DIR/s/k, key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ, key_options: 'command="x $(touch pwned)"', exclusive: true }
  expect: { after: "command=\"x $(touch pwned)\" ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ\n", provides: ["file:$DIR/s/k"] }
  verify: test "$(stat -c %a s)" = 700 && test "$(stat -c %a s/k)" = 600 && test ! -e pwned
- name: removes a key
  setup: mkdir s; printf 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ x\nssh-rsa AAAAB3NzaC1yc2EAAAA other\n' > s/k
  args: { user: root, path: $DIR/s/k, key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ, state: absent }
  expect: { after: "ssh-rsa AAAAB3NzaC1yc2EAAAA other\n" }
- name: refuses to follow a symlink
  setup: mkdir s; printf 'safe' > shadow; ln -s ../shadow s/k
  args: { user: root, path: $DIR/s/k, key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ }
  expect: { error: a link is not followed }
  verify: test "$(cat shadow)" = safe
- name: fails for an unknown user
  args: { user: no-such-user, key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ }
  expect: { error: the user no-such-user does not exist }
- name: sets ownership and modes for another account
  needs: systemd
  setup: useradd -m case-k
  watch: ls -la /home/case-k
  cleanup: userdel -r case-k 2>/dev/null
  args: { user: case-k, key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ }
  expect: { provides: ["file:/home/case-k/.ssh/authorized_keys"] }
  verify: test "$(stat -c %U:%G:%a /home/case-k/.ssh /home/case-k/.ssh/authorized_keys | tr '\n' ' ')" = 'case-k:case-k:700 case-k:case-k:600 '
- name: preserves invalid UTF-8 in other keys
  setup: mkdir s; printf 'ssh-rsa AAAAB3NzaC1yc2EAAAA J\366rg\n' > s/k
  args: { user: root, path: $DIR/s/k, key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ }
  expect: { change: [change $DIR/s/k] }
  verify: test "$(head -n 1 s/k | od -An -tx1 | tr -d ' \n' | tail -c 10)" = 4af672670a
