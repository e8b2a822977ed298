- name: runs the parts in the order of their names, with the action and the inputs
  files:
    reset/20-last.sh: "printf '%s\\n' \"$first\" \"$@\"\n"
    reset/10-first.sh: "#!/bin/sh\nfirst=read\n"
    reset/10-first.sh.orig: "exit 1\n"
  args: { action: look, inputs: { data_dir: "/a b/$(id)", keep: "" } }
  expect: { change: [run reset.sh], runs: [0, 1], result: { rc: 0, stdout_lines: [read, look, "data_dir=/a b/$(id)", keep=] } }
  second_run: changed
