- name: finds a missing file, and does not create it
  files: { t: "a\n" }
  args: { src: t, dest: $DIR/t }
  expect: { change: none, result: { differs: content } }
  verify: test ! -e t
- name: finds another mode
  files: { t: "a\n" }
  setup: printf 'a\n' > t; chmod 644 t
  args: { src: t, dest: $DIR/t, mode: "0600" }
  expect: { change: none, result: { differs: attributes } }
- name: finds no difference
  files: { t: "a\n" }
  setup: printf 'a\n' > t
  args: { src: t, dest: $DIR/t }
  expect: { change: none, result: { differs: null } }
