- name: copies the contents of a directory to a new destination
  files: { d/a: "1\n", "d/sub/b c": "2\n" }
  setup: chmod 755 $CONTROLLER/d $CONTROLLER/d/sub; chmod 640 $CONTROLLER/d/a; chmod 644 $CONTROLLER/d/sub/*; touch -d '2020-01-02 03:04:05' $CONTROLLER/d/a
  args: { src: d/, dest: $DIR/new/er }
  expect:
    change: [create $DIR/new/er/, create $DIR/new/er/a, create $DIR/new/er/sub/, create $DIR/new/er/sub/b c]
    runs: [1, 3]
    uploads: 1
    result: { sent: 2, removed: [], dest: $DIR/new/er }
  verify: |
    cd new/er && test "$(cat 'sub/b c')" = 2 && test "$(stat -c %a a)" = 640 && test "$(stat -c %a sub)" = 755
    test "$(stat -c %y a | cut -c 1-19)" = '2020-01-02 03:04:05' && test "$(ls -A | tr '\n' ' ')" = 'a sub '
- name: sends only changed files
  files: { d/a: "1\n", d/b: "2\n", d/sub/c: "3\n" }
  setup: |
    chmod -R u=rwX,go=rX $CONTROLLER/d; mkdir -p d/sub; printf '1\n' > d/a; printf 'old\n' > d/b; printf '3\n' > d/sub/c
    chmod -R u=rwX,go=rX d
  args: { src: d, dest: $DIR }
  expect: { change: [change $DIR/d/b], uploads: 1, result: { sent: 1 } }
  verify: test "$(cat d/b)" = 2 && test "$(ls -A d | tr '\n' ' ')" = 'a b sub '
- name: changes nothing if the directories match
  files: { d/a: "1\n", d/sub/c: "3\n" }
  setup: chmod -R u=rwX,go=rX $CONTROLLER/d; mkdir -p d/sub; printf '1\n' > d/a; printf '3\n' > d/sub/c; touch d/more; chmod -R u=rwX,go=rX d
  args: { src: d/, dest: $DIR/d }
  expect: { change: none, result: { sent: 0 } }
- name: deletes extraneous files on the host
  files: { d/a: "1\n" }
  setup: |
    chmod -R u=rwX,go=rX $CONTROLLER/d; mkdir -p d/gone/deep; printf '1\n' > d/a; touch d/gone/deep/x "d/-rf \$(touch pwned) 'ü"; chmod -R u=rwX,go=rX d
    ln -s nowhere d/link
  args: { src: d, dest: $DIR, delete: true }
  expect:
    change: ["remove $DIR/d/-rf $(touch pwned) 'ü", remove $DIR/d/gone, remove $DIR/d/link]
    before: "there\n"
    after: ""
    result: { sent: 0, removed: ["d/-rf $(touch pwned) 'ü", d/gone, d/link] }
  verify: test "$(ls -A d)" = a && test ! -e pwned
- name: neither sends nor deletes excluded files
  files: { d/a: "1\n", d/b.swp: "x", d/.git/x: "x", d/sub/c.swp: "x", d/keep/me: "m" }
  setup: chmod -R u=rwX,go=rX $CONTROLLER/d; mkdir -p d/gone/deep d/gone/more; touch d/mine.swp d/gone/deep/x.swp d/gone/y; chmod -R u=rwX,go=rX d
  args: { src: d/, dest: $DIR/d, delete: true, rsync_opts: ["--exclude=*.swp", "--exclude=.git/", "--exclude=/keep"] }
  expect:
    change: [create $DIR/d/a, create $DIR/d/sub/, remove $DIR/d/gone/more, remove $DIR/d/gone/y]
    uploads: 1
  verify: test "$(cd d && find . -type f | sort | tr '\n' ' ')" = './a ./gone/deep/x.swp ./mine.swp '
- name: copies symlinks and replaces outdated ones
  files: { d/a: "1\n" }
  setup: |
    ln -s a $CONTROLLER/d/l; ln -s no/where "$CONTROLLER/d/m n"; chmod -R u=rwX,go=rX $CONTROLLER/d
    mkdir -p d/x; printf '1\n' > d/a; ln -s x d/l; chmod -R u=rwX,go=rX d
  args: { src: d/, dest: $DIR/d }
  expect: { change: [change $DIR/d/l, create $DIR/d/m n], before: "link to x\n", after: "link to a\n" }
  verify: test "$(readlink d/l)" = a && test "$(readlink 'd/m n')" = no/where && test -z "$(ls -A d/x)"
- name: copies symlink targets with copy_links
  files: { d/a: "1\n", out: "2\n" }
  setup: ln -s ../out $CONTROLLER/d/l; chmod -R u=rwX,go=rX $CONTROLLER/d
  args: { src: d/, dest: $DIR/d, copy_links: true }
  expect: { change: [create $DIR/d/, create $DIR/d/a, create $DIR/d/l], runs: [1, 3], uploads: 1 }
  verify: test ! -L d/l && test "$(cat d/l)" = 2
- name: changes only modes
  files: { d/a: "1\n", d/sub/b: "2\n" }
  setup: chmod 755 $CONTROLLER/d $CONTROLLER/d/sub $CONTROLLER/d/a; chmod 600 $CONTROLLER/d/sub/b; mkdir -p d/sub; printf '1\n' > d/a; printf '2\n' > d/sub/b; chmod 644 d/a d/sub/b; chmod 700 d/sub
  args: { src: d/, dest: $DIR/d }
  expect:
    change: [mode 0644 → 0755 of $DIR/d/a, mode 0700 → 0755 of $DIR/d/sub, mode 0644 → 0600 of $DIR/d/sub/b]
    before: "mode 0644\n"
    after: "mode 0755\n"
  verify: test "$(stat -c %a d/a d/sub d/sub/b | tr '\n' ' ')" = '755 755 600 '
- name: keeps existing modes if perms is false
  files: { d/a: "new\n", d/b: "2\n" }
  setup: chmod 700 $CONTROLLER/d/*; mkdir d; printf 'old\n' > d/a; chmod 640 d/a
  args: { src: d/, dest: $DIR/d, perms: false }
  expect: { change: [change $DIR/d/a, create $DIR/d/b], uploads: 1 }
  verify: test "$(stat -c %a d/a d/b | tr '\n' ' ')" = '640 700 '
- name: compares only size and time if checksum is false
  files: { d/a: "1\n", d/b: "2\n" }
  setup: |
    chmod -R u=rwX,go=rX $CONTROLLER/d; mkdir d; printf 'x\n' > d/a; printf '2\n' > d/b; chmod 644 d/a d/b
    touch -d '2020-01-01 00:00' $CONTROLLER/d/a d/a $CONTROLLER/d/b
  args: { src: d/, dest: $DIR/d, checksum: false }
  expect: { change: [change $DIR/d/b], uploads: 1 }
  verify: test "$(cat d/a)" = x
- name: replaces a directory with a file and a file with a directory
  files: { d/a: "1\n", d/b/c: "2\n" }
  setup: chmod -R u=rwX,go=rX $CONTROLLER/d; mkdir -p d/a/deep; touch d/b
  args: { src: d/, dest: $DIR/d, delete: true }
  expect: { change: [change $DIR/d/a, change $DIR/d/b/, create $DIR/d/b/c], uploads: 1 }
  verify: test "$(cat d/a d/b/c | tr '\n' ' ')" = '1 2 '
- name: refuses to replace a directory with a file without delete
  files: { d/a: "1\n" }
  setup: mkdir -p d/a
  args: { src: d/, dest: $DIR/d }
  expect: { error: "is a directory on the host, and a file here" }
  verify: test -d d/a
- name: refuses to replace a symlink with a directory without delete
  files: { d/a/x: "1\n" }
  setup: mkdir -p d away; ln -s ../away d/a
  args: { src: d/, dest: $DIR/d }
  expect: { error: "is a link on the host, and a directory here" }
  verify: test -z "$(ls -A away)"
- name: replaces a symlink with a directory even if its target has the same file
  files: { d/a/x: "1\n" }
  setup: chmod -R u=rwX,go=rX $CONTROLLER/d; mkdir -p d away; printf '1\n' > away/x; chmod 644 away/x; ln -s ../away d/a
  args: { src: d/, dest: $DIR/d, delete: true }
  expect: { change: [change $DIR/d/a/, create $DIR/d/a/x], uploads: 1 }
  verify: test "$(cat away/x d/a/x | tr '\n' ' ')" = '1 1 ' && test ! -L d/a
- name: handles shell metacharacters in file names
  files: { "d/-rf $(touch pwned) 'ü\\;x": "1\n", "d/ * \"": "2\n", "d/%s\\n": "3\n" }
  setup: chmod -R u=rwX,go=rX $CONTROLLER/d
  args: { src: d/, dest: $DIR/d }
  expect: { runs: [1, 3], uploads: 1, result: { sent: 3 } }
  verify: test ! -e pwned && test "$(cat d/* | sort | tr '\n' ' ')" = '1 2 3 '
- name: copies an empty directory
  setup: mkdir $CONTROLLER/e; chmod 755 $CONTROLLER/e
  args: { src: e, dest: $DIR }
  expect: { change: [create $DIR/e/], provides: [file:$DIR, file:$DIR/e] }
  verify: test -d e
- name: expands ~ in dest
  files: { d/a: "1\n" }
  args: { src: d/, dest: ~/s }
  expect: { runs: [1, 3], uploads: 1, provides: [file:$DIR/s, file:$DIR/s/a] }
  verify: test "$(cat s/a)" = 1
- name: copies a single file into an existing directory
  files: { f.txt: one }
  setup: mkdir d; echo x > d/other
  args: { src: f.txt, dest: $DIR/d, delete: true }
  expect: { runs: [2, 3], uploads: 1 }
  verify: test "$(cat d/f.txt)" = one && test -e d/other
- name: copies a single file under a new name
  files: { f.txt: one }
  args: { src: f.txt, dest: $DIR/g }
  expect: { runs: [2, 3], uploads: 1 }
  verify: test "$(cat g)" = one
- name: fails if the parent of dest is a file
  files: { d/a: "1\n" }
  setup: touch x
  args: { src: d/, dest: $DIR/x/y }
  expect: { error: not a directory }
