- name: pulls the contents of a directory with modes, times and symlinks
  setup: |
    mkdir -p "d/su b"; printf 1 >d/a; printf 2 >"d/su b/it's"; ln -s a d/l; chmod 640 d/a; chmod 755 d "d/su b"; chmod 644 "d/su b"/*
    touch -d '2020-01-02 03:04:05' d/a
  args: { mode: pull, src: $DIR/d/, dest: $CONTROLLER/new/er }
  expect:
    change:
      - fetch $CONTROLLER/new/er/
      - fetch $CONTROLLER/new/er/a
      - fetch $CONTROLLER/new/er/l
      - fetch $CONTROLLER/new/er/su b/
      - fetch $CONTROLLER/new/er/su b/it's
    runs: [1, 3]
    result: { fetched: 2, removed: [], dest: $CONTROLLER/new/er }
  verify: |
    cd "$CONTROLLER/new/er" && test "$(cat "su b/it's")" = 2 && test "$(readlink l)" = a
    test "$(stat -c %a a)" = 640 && test "$(stat -c %y a | cut -c 1-19)" = '2020-01-02 03:04:05'
- name: pulls only changed files and deletes extraneous ones
  files: { to/d/a: "1\n", to/d/gone/x: "x", to/d/keep.log: "x" }
  setup: mkdir d; printf '1\n' >d/a; printf '2\n' >d/b; chmod 644 d/a d/b $CONTROLLER/to/d/a; chmod 755 d
  args: { mode: pull, src: $DIR/d, dest: $CONTROLLER/to, delete: true, rsync_opts: ["--exclude=*.log"] }
  expect: { change: [fetch $CONTROLLER/to/d/b, remove $CONTROLLER/to/d/gone on the controller], runs: [1, 2] }
  verify: test "$(cd "$CONTROLLER/to/d" && ls | tr '\n' ' ')" = 'a b keep.log '
- name: pulls a single file
  setup: printf 1 >f
  args: { mode: pull, src: $DIR/f, dest: $CONTROLLER/g, checksum: false }
  expect: { change: [fetch $CONTROLLER/g], runs: [1, 2] }
  verify: test "$(cat "$CONTROLLER/g")" = 1
- name: fails to pull a missing source
  args: { mode: pull, src: $DIR/none/, dest: $CONTROLLER/g }
  expect: { requires: ["file:$DIR/none/"], error: does not exist on the host }
- name: keeps an excluded file in an extraneous directory when pulling with delete
  files: { to/gone/x: x, to/gone/keep.log: x }
  setup: mkdir d
  args: { mode: pull, src: $DIR/d/, dest: $CONTROLLER/to, delete: true, rsync_opts: ["--exclude=*.log"] }
  expect: { change: [remove $CONTROLLER/to/gone/x on the controller], runs: [1, 1] }
