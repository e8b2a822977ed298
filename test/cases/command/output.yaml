- name: keeps trailing newlines if strip_empty_ends is false
  args: { argv: [printf, 'a\n\n'], strip_empty_ends: false }
  expect: { result: { stdout: "a\n\n" }, runs: [0, 1] }
  second_run: changed
- name: resolves a symlink in chdir
  setup: mkdir real; ln -s real link
  args: { cmd: sh -c pwd, chdir: $DIR/link }
  expect: { result: { stdout: $DIR/real }, runs: [0, 1] }
  second_run: changed
