- name: assembles fragments on the host
  setup: mkdir d; printf 'b' > d/20; printf 'a\n' > d/10; printf 'h\n' > d/.h; printf 'no\n' > d/x
  args: { src: $DIR/d, dest: $DIR/f, regexp: '^\d', delimiter: "--", ignore_hidden: true, mode: "0600" }
  expect: { change: [create $DIR/f], after: "a\n--\nb", runs: [2, 3], result: { mode: "0600" } }
- name: assembles fragments from the controller
  files: { p/1: "one", p/2: "two\n" }
  args: { src: p, dest: $DIR/f, remote_src: false }
  expect: { change: [create $DIR/f], after: "one\ntwo\n" }
- name: fails for a missing directory
  args: { src: $DIR/d, dest: $DIR/f }
  expect: { error: does not exist }
