- name: creates a file from content
  args: { content: "hello\n", dest: $DIR/x, mode: "0640" }
  expect:
    change: [create $DIR/x]
    before: ""
    after: "hello\n"
    requires: []
    provides: [file:$DIR/x]
    result:
      {
        dest: $DIR/x,
        mode: "0640",
        state: file,
        size: 6,
        checksum: 5891b5b522d5df086d0ff0b110fbd9d21bb4fc7163af34d08286a2e846f6be03,
      }
  verify: test "$(cat x)" = hello && test "$(ls -A)" = x && test "$(stat -c %a x)" = 640
- name: preserves the mode of a changed file and shows a diff
  setup: printf 'old\n' > x; chmod 600 x
  args: { content: "new\n", dest: $DIR/x }
  expect: { change: [change $DIR/x], before: "old\n", after: "new\n", result: { mode: "0600" } }
  verify: test "$(cat x)" = new && test "$(stat -c %a x)" = 600
- name: changes nothing if the file is up to date
  setup: printf 'same\n' > x; chmod 644 x
  args: { content: "same\n", dest: $DIR/x, mode: 420 }
  expect: { change: none, result: { mode: "0644", state: file } }
- name: changes only the mode
  setup: printf x > x; chmod 644 x
  args: { content: x, dest: $DIR/x, mode: "u=rw,go=" }
  expect: { change: [mode 0644 → 0600 of $DIR/x], before: "mode 0644\n", after: "mode 0600\n" }
  verify: test "$(stat -c %a x)" = 600
- name: creates a backup with the old mode and content
  setup: printf old > x; chmod 640 x
  args: { content: new, dest: $DIR/x, backup: true, mode: "0600" }
  expect: { change: [change $DIR/x, mode 0640 → 0600] }
  verify: test "$(cat x.*~)" = old && test "$(stat -c %a x.*~)" = 640
- name: writes shell metacharacters verbatim
  args: { content: "$(touch pwned) `id` 'q' \"d\" \\ %s %d \\n\nünï\n-n\n\n\n", dest: "$DIR/x" }
  expect: { change: [create $DIR/x] }
  verify: test ! -e pwned && test "$(sha256sum < x)" = "$(printf '%s\n' '$(touch pwned) `id` '"'q'"' "d" \ %s %d \n' 'ünï' -n '' '' | sha256sum)"
- name: handles shell metacharacters in file names
  args: { content: x, dest: "$DIR/-rf $(touch pwned) 'ü\n;x" }
  expect: { change: ["create $DIR/-rf $(touch pwned) 'ü\n;x"] }
  verify: set -- *; test ! -e pwned && test $# = 1 && test "$(cat -- "$1")" = x
- name: creates an empty file
  args: { content: "", dest: $DIR/x }
  expect: { change: [create $DIR/x], result: { size: 0 } }
  verify: test -f x && test ! -s x
- name: writes an object as JSON
  args: { content: { a: [1, x], b: null }, dest: $DIR/x.json }
  expect: { after: "{\n  \"a\": [\n    1,\n    \"x\"\n  ],\n  \"b\": null\n}\n" }
- name: keeps the old file if validation fails
  setup: printf old > x
  args: { content: new, dest: $DIR/x, validate: "grep -q good %s" }
  expect: { error: validation failed }
  verify: test "$(cat x)" = old && test "$(ls -A)" = x
- name: writes the file if validation passes
  args: { content: "it's good", dest: "$DIR/a b", validate: 'sh -c ''grep -q good "$1"'' x %s' }
  expect: { change: [create $DIR/a b] }
- name: fails for a missing parent directory
  args: { content: x, dest: $DIR/no/such/x }
  expect: { error: "no such directory" }
- name: fails if the destination is a directory
  setup: mkdir x
  args: { content: x, dest: $DIR/x }
  expect: { error: is a directory }
- name: keeps an existing file if force is false
  setup: printf old > x
  args: { content: new, dest: $DIR/x, force: "no" }
  expect: { change: none }
- name: replaces a symlink instead of following it
  setup: printf old > target; ln -s target x
  args: { content: new, dest: $DIR/x }
  expect: { change: [replace the link $DIR/x] }
  verify: test "$(cat target)" = old && test ! -L x && test "$(cat x)" = new
- name: follows a symlink if follow is set
  setup: printf old > target; ln -s target x
  args: { content: new, dest: $DIR/x, follow: true }
  expect: { change: [change $DIR/x], before: old }
  verify: test "$(cat target)" = new && test -L x
- name: copies a controller file into a directory
  files: { a.conf: "text\n" }
  setup: mkdir d
  args: { src: a.conf, dest: $DIR/d }
  expect: { change: [create $DIR/d/a.conf], result: { dest: $DIR/d/a.conf } }
- name: preserves the mode of the source
  files: { tool: "#!/bin/sh\n" }
  args: { src: tool, dest: $DIR/tool, mode: preserve }
  expect: { change: [create $DIR/tool], result: { mode: "0644" } }
- name: expands ~ in dest
  args: { content: x, dest: ~/y }
  expect: { change: [create $DIR/y], provides: [file:$DIR/y] }
- name: copies a directory from the controller
  files: { d/a: "1\n", d/sub/b c: "2\n" }
  setup: mkdir -p d && printf '1\n' > d/a
  args: { src: d, dest: $DIR/, mode: "0644" }
  expect: { change: [create $DIR/d/sub/, create $DIR/d/sub/b c], runs: [1, 3] }
  verify: test "$(cat 'd/sub/b c')" = 2
- name: copies only the contents of a directory with a trailing slash
  files: { d/a: "1\n" }
  args: { src: d/, dest: $DIR/new }
  expect: { change: [create $DIR/new/, create $DIR/new/a], runs: [1, 3] }
  verify: test "$(cat new/a)" = 1
- name: copies a file on the host
  setup: printf text > from; chmod 750 from
  args: { src: $DIR/from, dest: $DIR/to, remote_src: true, mode: preserve }
  expect: { change: [create $DIR/to], result: { mode: "0750" } }
  verify: cmp from to
- name: fails for a missing source on the host
  args: { src: $DIR/from, dest: $DIR/to, remote_src: true }
  expect: { error: "from" }
- name: fails if the parent of dest is a dangling symlink
  setup: ln -s nowhere d
  args: { content: x, dest: $DIR/d/x }
  expect: { error: not a directory }
- name: fails if the parent of dest is a file
  setup: touch d
  args: { content: x, dest: $DIR/d/x }
  expect: { error: not a directory }
- name: fails for an unknown owner and leaves no file behind
  args: { content: x, dest: $DIR/x, owner: no-such-user-here }
  expect: { error: could not write }
  verify: test -z "$(ls -A)"
- name: removes stale temporary files and keeps recent ones
  setup: touch .tsplay.young; touch -d '2020-01-01 00:00' .tsplay.old; mkdir .tsplay.folder; touch -d '2020-01-01 00:00' .tsplay.folder
  args: { content: x, dest: $DIR/x }
  expect: { change: [create $DIR/x] }
  verify: test "$(ls -A | sort | tr '\n' ' ')" = '.tsplay.young x '
- name: sends only the changed file of an existing directory
  files: { d/a: "1\n", d/b: "2\n", d/sub/c: "3\n" }
  setup: mkdir -p d/sub && printf '1\n' > d/a && printf 'old\n' > d/b && printf '3\n' > d/sub/c
  args: { src: d, dest: $DIR/ }
  expect: { change: [change $DIR/d/b], runs: [1, 2] }
  verify: test "$(cat d/b)" = 2
- name: copies a directory on the host
  setup: mkdir -p "from/sub d"; printf 1 > from/a; printf 2 > "from/sub d/b 'c"; chmod 750 from/a; ln -s a from/l
  args: { src: $DIR/from, dest: $DIR/to/, remote_src: true, mode: preserve, directory_mode: "0700" }
  expect:
    change: [create $DIR/to/, create $DIR/to/from/, create $DIR/to/from/sub d/, create $DIR/to/from/a, "create $DIR/to/from/sub d/b 'c", link $DIR/to/from/l → a]
    runs: [1, 5]
  verify: |
    test "$(cat "to/from/sub d/b 'c")" = 2 && test "$(readlink to/from/l)" = a && test "$(stat -c %a to/from/a)" = 750
    test "$(stat -c %a to/from)" = 700
- name: preserves modes and symlinks when copying on the host
  setup: umask 022; mkdir -m 700 tls; printf key > tls/key; chmod 600 tls/key; mkdir -m 750 tls/sub; ln -s none tls/dangling; ln -s sub tls/dir
  args: { src: $DIR/tls/, dest: $DIR/copy, remote_src: true }
  expect: { change: [create $DIR/copy/, create $DIR/copy/sub/, create $DIR/copy/key, link $DIR/copy/dangling → none, link $DIR/copy/dir → sub], runs: [1, 5] }
  verify: |
    test "$(stat -c %a copy copy/key copy/sub | tr '\n' ' ')" = '700 600 750 '
    test "$(readlink copy/dangling) $(readlink copy/dir)" = 'none sub'
- name: creates the directory if dest ends in a slash
  files: { a.conf: "text\n" }
  args: { src: a.conf, dest: $DIR/new/dir/ }
  expect: { change: [create $DIR/new/dir/a.conf], runs: [1, 3] }
- name: applies directory_mode to all new directories, including dest
  files: { d/sub/a: "1\n" }
  args: { src: d/, dest: $DIR/new, directory_mode: "0700" }
  expect: { change: [create $DIR/new/, create $DIR/new/sub/, create $DIR/new/sub/a], runs: [1, 3] }
  verify: test "$(stat -c %a new new/sub | tr '\n' ' ')" = '700 700 '
- name: copies only the changed file of a directory on the host
  setup: mkdir -p from/sub to/sub; printf 1 > from/a; printf 2 > from/sub/b; printf 1 > to/a; printf old > to/sub/b
  args: { src: $DIR/from/, dest: $DIR/to, remote_src: true }
  expect: { change: [change $DIR/to/sub/b], runs: [1, 2] }
  verify: cmp from/sub/b to/sub/b
- name: changes nothing if a directory on the host is already copied
  setup: mkdir -p from/sub to/from/sub; printf 1 > from/sub/a; printf 1 > to/from/sub/a; touch to/from/more
  args: { src: $DIR/from, dest: $DIR/to, remote_src: true }
  expect: { change: none }
- name: refuses to copy a directory into itself
  setup: mkdir -p from/sub
  args: { src: $DIR/from, dest: $DIR/from/sub, remote_src: true }
  expect: { error: cannot be copied into itself }
- name: validate applies to the files of a directory
  files: { d/f: bad }
  args: { src: d/, dest: $DIR/, validate: grep good %s }
  expect: { error: validation failed }
  verify: test ! -e f
- name: follow applies to the files of a directory
  files: { d/f: new }
  setup: echo old > target; ln -s target f
  args: { src: d/, dest: $DIR/, follow: true }
  expect: {}
  verify: test -L f && test "$(cat target)" = new
- name: follow applies to the files of a directory on the host
  setup: mkdir d to; echo new > d/f; echo old > target; ln -s ../target to/f
  args: { src: $DIR/d/, dest: $DIR/to/, follow: true, remote_src: true }
  expect: {}
  verify: test -L to/f && test "$(cat target)" = new
- name: directory_mode applies to the new parent of a single file
  files: { f: x }
  args: { src: f, dest: $DIR/new/, directory_mode: "0700" }
  expect: { runs: [1, 3] }
  verify: test "$(stat -c %a new)" = 700
- name: copies dangling and circular symlinks as links
  files: { d/f: x }
  setup: ln -s absent "$CONTROLLER/d/l"; ln -s . "$CONTROLLER/d/self"
  args: { src: d/, dest: $DIR/out/, directory_mode: o-rx }
  expect: { runs: [1, 5] }
  verify: test "$(readlink out/l) $(readlink out/self) $(stat -c %a out)" = 'absent . 750' && rm out/self
  second_run: skip
- name: copies symlinks as links if local_follow is false
  files: { d/f: x }
  setup: ln -s f "$CONTROLLER/d/l"
  args: { src: d/, dest: $DIR/out/, local_follow: false }
  expect: { runs: [1, 4] }
  verify: test "$(readlink out/l)" = f
- name: copies the targets of symlinks on the host with local_follow
  setup: mkdir d e; echo x > e/f; ln -s ../e d/l
  args: { src: $DIR/d/, dest: $DIR/out, remote_src: true, local_follow: true }
  expect: { runs: [1, 3] }
  verify: test ! -L out/l && test "$(cat out/l/f)" = x
- name: verifies and returns the SHA-1 of a source on the host
  setup: printf abc > f
  args: { src: $DIR/f, dest: $DIR/g, remote_src: true, checksum: a9993e364706816aba3e25717850c26c9cd0d89d }
  expect: { runs: [2, 3], result: { checksum: a9993e364706816aba3e25717850c26c9cd0d89d } }
- name: rejects a source with the wrong SHA-1
  files: { f: other }
  args: { src: f, dest: $DIR/g, checksum: a9993e364706816aba3e25717850c26c9cd0d89d }
  expect: { error: the SHA-1 of the source }
  verify: test ! -e g
- name: writes content with mode 0600 if mode is preserve
  args: { content: x, dest: $DIR/g, mode: preserve }
  expect: { result: { mode: "0600" } }
