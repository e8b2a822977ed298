- name: creates a directory
  args: { path: $DIR, state: directory, suffix: .x y }
  expect: { change: [create a temporary directory], result: { mode: "0700", state: directory }, runs: [0, 1] }
  verify: test -d "$(ls -d ansible.*)"
  second_run: changed
- name: creates a file with shell metacharacters in its prefix
  args: { path: $DIR, prefix: "$(touch pwned)'", suffix: .conf }
  expect: { change: [create a temporary file], result: { mode: "0600" }, runs: [0, 1] }
  verify: test ! -e pwned
  second_run: changed
