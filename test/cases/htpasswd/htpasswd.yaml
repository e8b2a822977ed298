- name: creates a password file
  args: { path: $DIR/new/users, name: admin, password: "it's", mode: "0640" }
  expect: { change: [create $DIR/new/users], runs: [1, 3] }
  verify: grep -Eq '^admin:[$]apr1[$][./0-9A-Za-z]{8}[$][./0-9A-Za-z]{22}$' $DIR/new/users
- name: keeps a matching password that uses another scheme
  setup: printf 'a:x\nadmin:$apr1$abcdefgh$S49PE1aAU3N07Ps2Q8xZ40\n' >$DIR/f
  args: { path: $DIR/f, name: admin, password: "it's", hash_scheme: sha512_crypt }
  expect: { change: none }
- name: changes a password and drops empty lines
  setup: printf 'a:x\n\nadmin:old\nb:y\n' >$DIR/f
  args: { path: $DIR/f, name: admin, password: new, hash_scheme: ldap_sha1 }
  expect: { after: "a:***\nadmin:***\nb:***\n" }
  verify: printf 'a:x\nadmin:{SHA}wqawPxkN+ytKqR+K+NR3qbw0Adw=\nb:y\n' | cmp - $DIR/f
- name: removes a user
  setup: printf 'a:x\nadmin:old\n' >$DIR/f
  args: { path: $DIR/f, name: a, state: absent }
  expect: {}
  verify: printf 'admin:old\n' | cmp - $DIR/f
- name: fails for a missing file if create is false
  args: { path: $DIR/none, name: a, password: b, create: false }
  expect: { requires: ["file:$DIR/none"], error: does not exist }
