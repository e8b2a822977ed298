- name: expands ~ in chdir
  setup: mkdir sub
  args: { cmd: pwd, chdir: "~/sub" }
  expect: { result: { stdout: $DIR/sub }, runs: [0, 1] }
  second_run: changed
- name: expands ~ in creates
  setup: touch there
  args: { cmd: "false", creates: "~/there" }
  expect: { change: none }
