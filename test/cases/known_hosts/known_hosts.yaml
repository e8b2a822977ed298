- name: replaces a key of the same type and keeps other hosts
  setup: printf 'h.example ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA\n# note\nx ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ\n' > k
  args: { name: h.example, key: h.example ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ, path: $DIR/k }
  expect: { after: "# note\nx ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ\nh.example ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ\n" }
- name: adds a hashed entry and recognizes it again
  args: { name: "[h.example]:2222", key: "[h.example]:2222 ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ", path: $DIR/k, hash_host: true }
  expect: { change: [create $DIR/k], result: { mode: "0600" } }
  verify: test "$(grep -c '^|1|' k)" = 1
- name: removes a host
  setup: printf 'h ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ\n' > k
  args: { name: h, path: $DIR/k, state: absent }
  expect: { after: "" }
- name: absent with a key removes only that key
  setup: printf 'h %s\n' 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ' 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0AAAA' 'ssh-rsa AAAAB3NzaC1yc2EAAAA=' > k
  args: { name: h, key: h ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ, path: $DIR/k, state: absent }
  expect: { after: "h ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0AAAA\nh ssh-rsa AAAAB3NzaC1yc2EAAAA=\n" }
- name: keeps the host key when adding a certificate authority
  setup: echo 'h ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ' > k
  args: { name: h, key: "@cert-authority h ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0AAAA", path: $DIR/k, hash_host: true }
  expect: {}
  verify: grep -q '^h ssh' k && grep -q '^@cert-authority |1|' k
- name: hashes an existing plaintext name
  setup: echo 'h ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ' > k
  args: { name: h, key: h ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ, path: $DIR/k, hash_host: true }
  expect: { change: [change $DIR/k] }
  verify: test "$(cut -c 1-3 k)" = '|1|'
- name: unhashes a name if hash_host is false
  setup: echo '|1|YWFhYWFhYWFhYWFhYWFhYWFhYWE=|V7a3tgc613UpJiKi2sSfoZEs3N8= ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ' > k
  args: { name: h, key: h ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ, path: $DIR/k, hash_host: false }
  expect: { after: "h ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ\n" }
