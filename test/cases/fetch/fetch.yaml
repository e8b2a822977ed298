- name: fetches a binary file in several chunks
  setup: mkdir -p host; head -c 2500000 /dev/urandom > "f 'x"
  args: { src: "$DIR/f 'x", dest: "$CONTROLLER/to/out", flat: true }
  expect: { runs: [1, 4] }
  verify: cmp "f 'x" $CONTROLLER/to/out && test "$(stat -c %a $CONTROLLER/to/out)" = 600 && test "$(ls -A $CONTROLLER/to)" = out
- name: fetches a long line that follows a newline
  setup: (echo; head -c 1500000 /dev/zero) > f
  args: { src: $DIR/f, dest: $CONTROLLER/to/out, flat: true }
  expect: { runs: [1, 3] }
  verify: cmp f $CONTROLLER/to/out
- name: stores the file under the host name
  setup: printf x > f
  args: { src: $DIR/f, dest: $CONTROLLER/to/ }
  expect: { runs: [1, 2] }
  verify: test "$(cat "$CONTROLLER/to/$HOST$DIR/f")" = x
- name: rejects a symlink that escapes the destination
  setup: printf x > f; mkdir "$CONTROLLER/to" "$CONTROLLER/out"; ln -s ../out "$CONTROLLER/to/$HOST"
  args: { src: $DIR/f, dest: $CONTROLLER/to }
  expect: { error: is outside of }
- name: rejects .. in the source path
  args: { src: $DIR/../../f, dest: $CONTROLLER/to }
  expect: { error: must not contain }
- name: skips a missing file if fail_on_missing is false
  args: { src: $DIR/f, dest: $CONTROLLER/to, fail_on_missing: false }
  expect: { change: none, result: { msg: the file is not on the host } }
- name: skips a directory if fail_on_missing is false
  args: { src: $DIR, dest: $CONTROLLER/to, fail_on_missing: false }
  expect: { change: none }
