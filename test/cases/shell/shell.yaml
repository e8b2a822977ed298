- name: runs the command line in a shell
  args: 'for i in 1 2; do echo "n$i"; done | tr n N; echo e >&2'
  expect: { runs: [0, 1], provides: ["*"], result: { rc: 0, stdout_lines: [N1, N2], stderr: e } }
  second_run: changed
- name: uses a custom shell and directory
  args: { cmd: 'echo "$0"; pwd -P', executable: /bin/bash, chdir: / }
  shells: [dash, bash]
  expect: { runs: [0, 1], result: { stdout_lines: [/bin/bash, /] } }
  second_run: changed
- name: fails on a non-zero exit code
  args: exit 9
  expect: { error: non-zero return code, result: { rc: 9, cmd: exit 9 } }
- name: runs the command if the creates path is missing
  args: { cmd: echo x > made, chdir: $DIR, creates: $DIR/made }
  expect: { change: [run echo …] }
- name: uses a UTF-8 locale, as Ansible does
  shells: [dash, bash]
  setup: test -d /usr/lib/locale/C.utf8 || test -d /usr/lib/locale/C.UTF-8
  args: printf ä | LC_ALL=${LC_ALL-} wc -m
  expect: { runs: [0, 1], result: { stdout: "1" } }
  second_run: changed
