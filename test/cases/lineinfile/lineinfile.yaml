- name: the last match is replaced
  setup: printf 'a=1\n#a\na=2\nb\n' > f; chmod 640 f
  args: { path: $DIR/f, regexp: "^a=", line: a=3 }
  expect:
    {
      change: [change $DIR/f],
      before: "a=1\n#a\na=2\nb\n",
      after: "a=1\n#a\na=3\nb\n",
      result: { mode: "0640" },
    }
  verify: test "$(stat -c %a f)" = 640
- name: no match, at the end, which lacks its newline
  setup: printf 'x' > f
  args: { path: $DIR/f, regexp: "^a=", line: a=3 }
  expect: { change: [change $DIR/f], after: "x\na=3\n" }
- name: the line is there
  setup: printf 'x\na b\ny' > f
  args: { dest: $DIR/f, line: a b }
  expect: { change: none }
- name: after and before
  setup: printf '[a]\nx\n[a]\ny\n' > f
  args: { path: $DIR/f, line: new, insertafter: '^\[a\]' }
  expect: { change: [change $DIR/f], after: "[a]\nx\n[a]\nnew\ny\n" }
- name: before the first
  setup: printf '[a]\nx\n[a]\ny\n' > f
  args: { path: $DIR/f, line: new, insertbefore: '^\[a\]', firstmatch: true }
  expect: { change: [change $DIR/f], after: "new\n[a]\nx\n[a]\ny\n" }
- name: at the beginning
  setup: printf 'x\n' > f
  args: { path: $DIR/f, line: new, insertbefore: BOF }
  expect: { change: [change $DIR/f], after: "new\nx\n" }
- name: back references
  setup: "printf 'key = old # note\\n' > f"
  args: { path: $DIR/f, regexp: '^(key = )\w+(?<rest>.*)$', line: '\1new\g<rest>', backrefs: true }
  expect: { change: [change $DIR/f], after: "key = new # note\n" }
- name: back references without a match change nothing
  setup: printf 'x\n' > f
  args: { path: $DIR/f, regexp: "^(key)", line: '\1', backrefs: true }
  expect: { change: none }
- name: remove all that match
  setup: printf '/dev/a / ext4\n/swap none swap sw 0 0\n/s2 none swap sw\n' > f
  args: { path: $DIR/f, regexp: '\sswap\s', state: absent }
  expect: { change: [change $DIR/f], after: "/dev/a / ext4\n" }
- name: nothing to remove, no file
  args: { path: $DIR/f, line: x, state: absent }
  expect: { change: none }
- name: create
  args: { path: $DIR/f, line: x, create: true, mode: "0600" }
  expect: { change: [create $DIR/f], after: "x\n", result: { mode: "0600" } }
- name: no file
  args: { path: $DIR/f, line: x }
  expect: { error: does not exist }
- name: hostile line
  setup: printf '' > f
  args: { path: $DIR/f, line: "$(touch pwned) 'x' \\ & %s ü" }
  expect: { change: [change $DIR/f], after: "$(touch pwned) 'x' \\ & %s ü\n" }
  verify: test ! -e pwned
- name: lines that end in CR LF stay so
  setup: printf 'a\r\nb\r\n' > f
  args: { path: $DIR/f, regexp: ^b, line: c }
  expect: { change: [change $DIR/f], after: "a\r\nc\r\n" }
- name: a link is followed
  setup: printf 'a\n' > f; ln -s f l
  args: { path: $DIR/l, line: b }
  expect: { change: [change $DIR/l] }
  verify: test -L l && test "$(cat f)" = "$(printf 'a\nb')"
- name: only the mode
  setup: printf 'a' > f; chmod 644 f
  args: { path: $DIR/f, line: a, mode: "0600" }
  expect: { change: [mode 0644 → 0600 of $DIR/f] }
- name: a byte that is no UTF-8 in the last line
  setup: printf 'a\377' > f
  args: { path: $DIR/f, line: x }
  expect: { change: [change $DIR/f] }
  verify: test "$(od -An -tx1 f | tr -d ' \n')" = 61ff0a780a
- name: validation refuses
  setup: printf 'a\n' > f
  args: { path: $DIR/f, line: bad, validate: 'sh -c "! grep -q bad $1" x %s' }
  expect: { error: validation failed }
  verify: test "$(cat f)" = a && test "$(ls -A)" = f
- name: bytes that are no UTF-8 stay as they are
  setup: printf '# J\366rg\na=1\n' > f
  args: { path: $DIR/f, regexp: "^a=", line: "a=ö" }
  expect: { change: [change $DIR/f] }
  verify: test "$(od -An -tx1 f | tr -d ' \n')" = 23204af672670a613dc3b60a
- name: the last line keeps its missing newline, and each line its own end
  setup: printf 'a\r\nb\nc=1\r\nlast' > f
  args: { path: $DIR/f, regexp: "^c=", line: c=2 }
  expect: { change: [change $DIR/f] }
  verify: test "$(od -An -c f | tr -d ' \n')" = 'a\r\nb\nc=2\nlast'
- name: create, with the directory
  args: { path: $DIR/new/dir/f, line: a, create: true }
  expect: { change: [create $DIR/new/dir/f], runs: [1, 3] }
- name: what Ansible says of an added line
  setup: printf 'a=1\n' > f; chmod 644 f
  args: { path: $DIR/f, line: b=2 }
  expect: { change: [change $DIR/f], result: { msg: line added, backup: "" } }
- name: what Ansible says of a replaced line and a mode
  setup: printf 'a=1\n' > f; chmod 644 f
  args: { path: $DIR/f, regexp: ^a, line: a=2, mode: "0600" }
  expect: { result: { msg: "line replaced and ownership, perms or SE linux context changed" } }
- name: what Ansible says of removed lines
  setup: printf 'a=1\nb\na=2\n' > f
  args: { path: $DIR/f, regexp: ^a, state: absent }
  expect: { change: [change $DIR/f], result: { msg: 2 line(s) removed, found: 2 } }
- name: what Ansible says where nothing is to do
  setup: printf 'a=1\n' > f
  args: { path: $DIR/f, line: a=1 }
  expect: { change: none, result: { msg: "" } }
- name: an expression of Python's
  setup: printf '#permitrootlogin no\n' > f
  args: { path: $DIR/f, regexp: '(?i)^#?(?P<key>PermitRootLogin)\b', line: PermitRootLogin yes }
  expect: { change: [change $DIR/f], after: "PermitRootLogin yes\n" }
- name: several lines are added once
  setup: printf 'a\nb\n' > f
  args: { path: $DIR/f, line: "b\nc", insertbefore: ^a }
  expect: { after: "b\nc\na\nb\n" }
- name: several lines replace a match once
  setup: printf 'a=0\nz\n' > f
  args: { path: $DIR/f, regexp: ^a=, line: "# why\na=1\nb=2\n" }
  expect: { after: "# why\na=1\nb=2\nz\n" }
- name: backrefs expand escapes too
  setup: printf 'a 1\n' > f
  args: { path: $DIR/f, regexp: '^a (\d)', line: 'a\t\1', backrefs: true }
  expect: { after: "a\t1\n" }
