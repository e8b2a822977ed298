- name: replaces every match and expands groups
  setup: printf 'a=1\nb=2\na=3\n' > f; chmod 640 f
  args: { path: $DIR/f, regexp: '^(a)=(?<n>\d)$', replace: '\1:\g<n>\n#' }
  expect: { change: [change $DIR/f], after: "a:1\n#\nb=2\na:3\n#\n", result: { mode: "0640" } }
- name: changes nothing without a match
  setup: printf 'x\n' > f
  args: { path: $DIR/f, regexp: ^y }
  expect: { change: none }
- name: replaces only between after and before
  setup: printf 'x\n<a>\nx\n</a>\nx\n' > f
  args: { path: $DIR/f, regexp: x, replace: z, after: <a>, before: </a> }
  expect: { change: [change $DIR/f], after: "x\n<a>\nz\n</a>\nx\n" }
- name: changes nothing if the before pattern does not match
  setup: printf 'x\n<a>\nx\n' > f
  args: { path: $DIR/f, regexp: x, replace: z, after: <a>, before: </a> }
  expect: { change: none }
- name: writes shell metacharacters verbatim
  setup: printf 'x' > f
  args: { path: $DIR/f, regexp: x, replace: "$(touch pwned) $& 'ü'" }
  expect: { change: [change $DIR/f], after: "$(touch pwned) $& 'ü'" }
  verify: test ! -e pwned
- name: fails for a missing file
  args: { path: $DIR/f, regexp: x }
  expect: { error: does not exist }
- name: returns Ansible's message with the number of replacements
  setup: printf 'a\nb\na\n' > f
  args: { path: $DIR/f, regexp: a, replace: c }
  expect: { change: [change $DIR/f], result: { msg: 2 replacements made, rc: 0 } }
- name: returns Ansible's message if the after pattern does not match
  setup: printf 'a\n' > f
  args: { path: $DIR/f, regexp: a, replace: c, after: x }
  expect:
    { change: none, result: { msg: "Pattern for before/after params did not match the given file: x(?P<subsection>.*)" } }
