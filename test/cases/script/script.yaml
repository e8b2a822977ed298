- name: runs a script with arguments, using its shebang
  files: { "my script.sh": "#!/bin/sh\necho \"$# $1 $2\"; pwd\n" }
  args: { cmd: '''my script.sh'' ''a  b'' "$(id)"', chdir: / }
  expect: { change: [run my script.sh], runs: [0, 1], result: { rc: 0, stdout_lines: ["2 a  b $(id)", /] } }
  second_run: changed
- name: fails on a non-zero exit code
  files: { s: "exit 7\n" }
  args: { cmd: s, executable: /bin/sh }
  expect: { error: non-zero return code, result: { rc: 7 } }
