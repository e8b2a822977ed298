- name: line breaks at the end are kept if asked
  args: { argv: [printf, 'a\n\n'], strip_empty_ends: false }
  expect: { result: { stdout: "a\n\n" }, runs: [0, 1] }
  second_run: changed
- name: chdir through a link ends in the real directory
  setup: mkdir real; ln -s real link
  args: { cmd: sh -c pwd, chdir: $DIR/link }
  expect: { result: { stdout: $DIR/real }, runs: [0, 1] }
  second_run: changed
