- name: passes arguments verbatim
  args:
    {
      argv:
        [
          printf,
          "<%s>",
          "a b",
          "it's",
          "$(touch pwned)",
          "`id`",
          "-rf",
          "zwei\nZeilen",
          "ünï",
          "*",
          '"',
          '\',
        ],
    }
  expect:
    change: [run printf …]
    runs: [0, 1]
    provides: ["*"]
    result: { rc: 0, stdout: "<a b><it's><$(touch pwned)><`id`><-rf><zwei\nZeilen><ünï><*><\"><\\>" }
  second_run: changed
- name: splits the free form like shlex, without a shell
  args: "printf '%s|' \"a  b\" c\\ d $NOT_SET > x"
  expect: { runs: [0, 1], result: { stdout: "a  b|c d|$NOT_SET|>|x|", stdout_lines: ["a  b|c d|$NOT_SET|>|x|"] } }
  second_run: changed
- name: expands variables and home directories without word splitting
  args:
    argv: [sh, -c, 'cd && for i do printf "%s|" "${i#"$(pwd)"}"; done', sh, "$HOME/a b", "${HOME}/* x", "~/c d"]
  expect: { runs: [0, 1], result: { stdout: "/a b|/* x|/c d|" } }
  second_run: changed
- name: leaves unset variables unexpanded
  args: { argv: [printf, "%s|", "$NOT_SET/${NOT_SET}x", "$words", "$chdir", "$1", "${}", "$", "a~/b"] }
  expect: { runs: [0, 1], result: { stdout: "$NOT_SET/${NOT_SET}x|$words|$chdir|$1|${}|$|a~/b|" } }
  second_run: changed
- name: expands nothing if expand_argument_vars is false
  args: { cmd: "printf %s '$HOME ~'", expand_argument_vars: false }
  expect: { runs: [0, 1], result: { stdout: "$HOME ~" } }
  second_run: changed
- name: fails on a non-zero exit code and returns all fields
  args: { argv: [sh, -c, "echo out; echo err >&2; exit 3"] }
  expect: { error: non-zero return code, result: { rc: 3, stdout: out, stderr: err, stderr_lines: [err] } }
- name: fails for a missing program
  args: /nonexistent/program
  expect: { error: could not run /nonexistent/program, result: { rc: 2, changed: false } }
- name: skips the command if the creates path exists
  setup: touch 'made it'
  args: { cmd: touch never, creates: $DIR/made it, chdir: $DIR }
  expect: { change: none, result: { rc: 0, msg: "not run: $DIR/made it exists" } }
  verify: test ! -e never
- name: runs the command if the creates path is missing
  args: { cmd: touch made, creates: made, chdir: $DIR }
  expect: { change: [run touch …], result: { rc: 0, cmd: [touch, made] } }
  verify: test -e made
- name: supports a glob in creates
  setup: touch a.1.done
  args: { cmd: touch never, creates: $DIR/*.done }
  expect: { change: none }
- name: skips the command if the removes path is missing
  args: { cmd: touch never, removes: $DIR/gone }
  expect: { change: none }
- name: runs the command if the removes path exists
  setup: touch old
  args: { cmd: rm old, removes: $DIR/old, chdir: $DIR }
  expect: { change: [run rm …] }
  verify: test ! -e old
- name: passes stdin to the command
  args: { cmd: cat, stdin: "$(id) 'x'" }
  expect: { runs: [0, 1], result: { stdout: "$(id) 'x'" } }
  second_run: changed
- name: provides empty input without stdin
  args: wc -c
  expect: { runs: [0, 1], result: { stdout: "0" } }
  second_run: changed
- name: fails for a missing chdir directory
  args: { cmd: touch $DIR/ran, chdir: $DIR/none }
  expect: { error: non-zero return code }
  verify: test ! -e ran
