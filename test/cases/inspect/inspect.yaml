- name: runs a script file with arguments
  files: { look.sh: "#!/bin/sh\n# reads\necho \"$# $1\"\nexit 0\n" }
  args: { src: look.sh, argv: ["a  b $(id) 'x'", ""] }
  expect: { change: none, result: { rc: 0, stdout_lines: ["2 a  b $(id) 'x'"] } }
- name: runs an inline script
  args: { script: "printf 'ü\\n%s\\n' \"$1\"; echo e >&2", argv: [b] }
  expect: { change: none, result: { rc: 0, stdout: "ü\nb", stderr: e } }
- name: fails on a non-zero exit code
  args: { script: "echo why; exit 7" }
  expect: { error: the script ended with exit code 7, result: { rc: 7, stdout: why } }
