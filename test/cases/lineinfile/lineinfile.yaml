- name: replaces the last match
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
- name: appends to a file without a final newline if nothing matches
  setup: printf 'x' > f
  args: { path: $DIR/f, regexp: "^a=", line: a=3 }
  expect: { change: [change $DIR/f], after: "x\na=3\n" }
- name: changes nothing if the line exists
  setup: printf 'x\na b\ny' > f
  args: { dest: $DIR/f, line: a b }
  expect: { change: none }
- name: inserts after the last match
  setup: printf '[a]\nx\n[a]\ny\n' > f
  args: { path: $DIR/f, line: new, insertafter: '^\[a\]' }
  expect: { change: [change $DIR/f], after: "[a]\nx\n[a]\nnew\ny\n" }
- name: inserts before the first match with firstmatch
  setup: printf '[a]\nx\n[a]\ny\n' > f
  args: { path: $DIR/f, line: new, insertbefore: '^\[a\]', firstmatch: true }
  expect: { change: [change $DIR/f], after: "new\n[a]\nx\n[a]\ny\n" }
- name: inserts at the beginning of the file
  setup: printf 'x\n' > f
  args: { path: $DIR/f, line: new, insertbefore: BOF }
  expect: { change: [change $DIR/f], after: "new\nx\n" }
- name: expands backreferences
  setup: "printf 'key = old # note\\n' > f"
  args: { path: $DIR/f, regexp: '^(key = )\w+(?<rest>.*)$', line: '\1new\g<rest>', backrefs: true }
  expect: { change: [change $DIR/f], after: "key = new # note\n" }
- name: changes nothing with backrefs if there is no match
  setup: printf 'x\n' > f
  args: { path: $DIR/f, regexp: "^(key)", line: '\1', backrefs: true }
  expect: { change: none }
- name: removes all matching lines
  setup: printf '/dev/a / ext4\n/swap none swap sw 0 0\n/s2 none swap sw\n' > f
  args: { path: $DIR/f, regexp: '\sswap\s', state: absent }
  expect: { change: [change $DIR/f], after: "/dev/a / ext4\n" }
- name: changes nothing when removing from a missing file
  args: { path: $DIR/f, line: x, state: absent }
  expect: { change: none }
- name: creates a missing file
  args: { path: $DIR/f, line: x, create: true, mode: "0600" }
  expect: { change: [create $DIR/f], after: "x\n", result: { mode: "0600" } }
- name: fails for a missing file
  args: { path: $DIR/f, line: x }
  expect: { error: does not exist }
- name: writes shell metacharacters verbatim
  setup: printf '' > f
  args: { path: $DIR/f, line: "$(touch pwned) 'x' \\ & %s ü" }
  expect: { change: [change $DIR/f], after: "$(touch pwned) 'x' \\ & %s ü\n" }
  verify: test ! -e pwned
- name: preserves CRLF line endings
  setup: printf 'a\r\nb\r\n' > f
  args: { path: $DIR/f, regexp: ^b, line: c }
  expect: { change: [change $DIR/f], after: "a\r\nc\r\n" }
- name: follows a symlink
  setup: printf 'a\n' > f; ln -s f l
  args: { path: $DIR/l, line: b }
  expect: { change: [change $DIR/l] }
  verify: test -L l && test "$(cat f)" = "$(printf 'a\nb')"
- name: changes only the mode
  setup: printf 'a' > f; chmod 644 f
  args: { path: $DIR/f, line: a, mode: "0600" }
  expect: { change: [mode 0644 → 0600 of $DIR/f] }
- name: preserves invalid UTF-8 in the last line
  setup: printf 'a\377' > f
  args: { path: $DIR/f, line: x }
  expect: { change: [change $DIR/f] }
  verify: test "$(od -An -tx1 f | tr -d ' \n')" = 61ff0a780a
- name: keeps the old file if validation fails
  setup: printf 'a\n' > f
  args: { path: $DIR/f, line: bad, validate: 'sh -c "! grep -q bad $1" x %s' }
  expect: { error: validation failed }
  verify: test "$(cat f)" = a && test "$(ls -A)" = f
- name: preserves invalid UTF-8 in other lines
  setup: printf '# J\366rg\na=1\n' > f
  args: { path: $DIR/f, regexp: "^a=", line: "a=ö" }
  expect: { change: [change $DIR/f] }
  verify: test "$(od -An -tx1 f | tr -d ' \n')" = 23204af672670a613dc3b60a
- name: keeps a missing final newline in a file with mixed line endings
  setup: printf 'a\r\nb\nc=1\r\nlast' > f
  args: { path: $DIR/f, regexp: "^c=", line: c=2 }
  expect: { change: [change $DIR/f] }
  verify: test "$(od -An -c f | tr -d ' \n')" = 'a\r\nb\nc=2\nlast'
- name: creates a missing file with its directories
  args: { path: $DIR/new/dir/f, line: a, create: true }
  expect: { change: [create $DIR/new/dir/f], runs: [1, 3] }
- name: returns Ansible's message for an added line
  setup: printf 'a=1\n' > f; chmod 644 f
  args: { path: $DIR/f, line: b=2 }
  expect: { change: [change $DIR/f], result: { msg: line added, backup: "" } }
- name: returns Ansible's message for a replaced line and a new mode
  setup: printf 'a=1\n' > f; chmod 644 f
  args: { path: $DIR/f, regexp: ^a, line: a=2, mode: "0600" }
  expect: { result: { msg: "line replaced and ownership, perms or SE linux context changed" } }
- name: returns Ansible's message for removed lines
  setup: printf 'a=1\nb\na=2\n' > f
  args: { path: $DIR/f, regexp: ^a, state: absent }
  expect: { change: [change $DIR/f], result: { msg: 2 line(s) removed, found: 2 } }
- name: returns an empty message if nothing changes
  setup: printf 'a=1\n' > f
  args: { path: $DIR/f, line: a=1 }
  expect: { change: none, result: { msg: "" } }
- name: accepts a Python regular expression
  setup: printf '#permitrootlogin no\n' > f
  args: { path: $DIR/f, regexp: '(?i)^#?(?P<key>PermitRootLogin)\b', line: PermitRootLogin yes }
  expect: { change: [change $DIR/f], after: "PermitRootLogin yes\n" }
- name: adds a multi-line value only once
  setup: printf 'a\nb\n' > f
  args: { path: $DIR/f, line: "b\nc", insertbefore: ^a }
  expect: { after: "b\nc\na\nb\n" }
- name: replaces a match with a multi-line value only once
  setup: printf 'a=0\nz\n' > f
  args: { path: $DIR/f, regexp: ^a=, line: "# why\na=1\nb=2\n" }
  expect: { after: "# why\na=1\nb=2\nz\n" }
- name: expands escape sequences with backrefs
  setup: printf 'a 1\n' > f
  args: { path: $DIR/f, regexp: '^a (\d)', line: 'a\t\1', backrefs: true }
  expect: { after: "a\t1\n" }
