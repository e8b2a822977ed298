- name: generates a key pair with a passphrase
  shells: [dash, bash]
  args: { path: $DIR/k, type: ed25519, comment: "a b", passphrase: "it's $(id)", mode: "0600" }
  expect: { change: [generate the key pair $DIR/k], provides: ["file:$DIR/k", "file:$DIR/k.pub"], result: { type: ed25519, size: 256, comment: a b } }
  verify: |
    test "$(ls -A)" = "$(printf 'k\nk.pub')" && test "$(stat -c %a k k.pub)" = "$(printf '600\n600')"
    grep -q ' a b$' k.pub && ssh-keygen -y -P "it's \$(id)" -f k >/dev/null
- name: replaces a key of another type
  shells: [dash, bash]
  setup: ssh-keygen -q -t ed25519 -N '' -f k
  args: { path: $DIR/k, type: ecdsa, size: 384 }
  expect: { change: [generate the key pair $DIR/k] }
  verify: ssh-keygen -l -f k | grep -q '^384 .*(ECDSA)$'
- name: fails for a key of another type if regenerate is fail
  shells: [dash, bash]
  setup: ssh-keygen -q -t ed25519 -N '' -f k
  args: { path: $DIR/k, type: ecdsa, regenerate: fail }
  expect: { error: is a key of type ed25519 with 256 bits }
- name: restores a missing public key
  shells: [dash, bash]
  setup: ssh-keygen -q -t ed25519 -N '' -C mine -f k; mv k.pub was
  args: { path: $DIR/k, type: ed25519, comment: mine }
  expect: { change: [write the public key $DIR/k.pub] }
  verify: cmp was k.pub
- name: fails for a key with an unknown passphrase
  shells: [dash, bash]
  setup: ssh-keygen -q -t ed25519 -N secret -f k
  args: { path: $DIR/k, type: ed25519 }
  expect: { error: cannot be read }
- name: changes only the mode
  shells: [dash, bash]
  setup: ssh-keygen -q -t ed25519 -N '' -f k
  args: { path: $DIR/k, type: ed25519, mode: "u=rw,go=" }
  expect: { change: [set owner and mode of $DIR/k] }
  verify: test "$(stat -c %a k k.pub)" = "$(printf '600\n600')"
- name: removes a key pair
  shells: [dash, bash]
  setup: ssh-keygen -q -t ed25519 -N '' -f k
  args: { path: $DIR/k, state: absent }
  expect: { change: [remove the key pair $DIR/k], provides: [] }
  verify: test -z "$(ls -A)"
