- name: looks up a user
  shells: [dash, bash]
  args: { database: passwd, key: root }
  expect:
    change: none
    runs: [1, 1]
    result: { facts: { getent_passwd: { root: [x, "0", "0", root, /root, /bin/bash] } } }
- name: fails for an unknown user
  shells: [dash, bash]
  args: { database: passwd, key: nobody-here }
  expect: { error: passwd has no entry nobody-here }
- name: returns null for an unknown user if fail_key is false
  shells: [dash, bash]
  args: { database: passwd, key: nobody-here, fail_key: false }
  expect: { change: none, result: { facts: { getent_passwd: { nobody-here: null } } } }
