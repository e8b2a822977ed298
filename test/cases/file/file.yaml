- name: a folder with its parents
  args: { path: $DIR/a/b c/d/, state: directory, mode: "0750" }
  expect:
    {
      change: [create $DIR/a/b c/d/],
      provides: ["file:$DIR/a/b c/d"],
      result: { state: directory, mode: "0750" },
    }
  verify: test "$(stat -c %a 'a/b c')" = 750
- name: a folder that is there
  setup: mkdir -m 700 d
  args: { dest: $DIR/d, state: directory }
  expect: { change: none, result: { mode: "0700" } }
- name: the mode of a folder
  setup: mkdir -m 700 d
  args: { path: $DIR/d, state: directory, mode: a+rX }
  expect: { change: [mode 0700 → 0755 of $DIR/d], before: "mode 0700\n", after: "mode 0755\n" }
- name: a file where a folder shall be
  setup: touch d
  args: { path: $DIR/d, state: directory }
  expect: { error: not a directory }
- name: remove a tree
  setup: mkdir -p d/e; touch d/e/f; mkdir keep; ln -s ../keep d/l
  args: { path: $DIR/d, state: absent }
  expect: { change: [remove $DIR/d], result: { state: absent } }
  verify: test ! -e d && test -d keep
- name: removing a link leaves what it leads to
  setup: mkdir d; touch d/f; ln -s d l
  args: { path: $DIR/l, state: absent }
  expect: { change: [remove $DIR/l] }
  verify: test -e d/f && test ! -L l
- name: nothing to remove
  args: { path: "$DIR/-rf $(touch pwned)", state: absent }
  expect: { change: none }
  verify: test ! -e pwned
- name: a link
  setup: touch f
  args: { src: f, path: $DIR/l, state: link }
  expect: { change: [link $DIR/l → f], after: "link to f\n", result: { state: link } }
  verify: test "$(readlink l)" = f
- name: a link that leads elsewhere, to a folder
  setup: mkdir d e; ln -s d l
  args: { src: $DIR/e, path: $DIR/l, state: link }
  expect: { change: [link $DIR/l → $DIR/e], before: "link to d\n" }
  verify: test "$(readlink l)" = "$PWD/e" && test -z "$(ls d)"
- name: a link to nothing
  args: { src: $DIR/none, path: $DIR/l, state: link }
  expect: { error: nothing is at }
  verify: test ! -L l && test -z "$(ls -A)"
- name: a link to nothing, forced
  args: { src: $DIR/none, path: $DIR/l, state: link, force: true }
  expect: { change: [link $DIR/l → $DIR/none] }
- name: a link in the place of a file
  setup: touch f l
  args: { src: f, path: $DIR/l, state: link }
  expect: { error: is a file }
- name: a hard link
  setup: touch f
  args: { src: $DIR/f, path: $DIR/h, state: hard }
  expect: { change: [link $DIR/h → $DIR/f] }
  verify: test f -ef h
- name: touch
  args: { path: $DIR/t, state: touch, mode: "0600" }
  expect: { change: [create $DIR/t], result: { mode: "0600" } }
  second_run: changed
- name: touch, only if absent
  args: { path: $DIR/t, state: touch, modification_time: preserve, access_time: preserve }
  expect: { change: [create $DIR/t] }
- name: the mode of what is there
  setup: touch f; chmod 644 f
  args: { path: $DIR/f, mode: "0600" }
  expect: { change: [mode 0644 → 0600 of $DIR/f], result: { state: file, mode: "0600" } }
- name: a file that is not there
  args: { path: $DIR/f, mode: "0600" }
  expect: { error: is absent }
- name: everything below
  setup: mkdir -p d/e; touch d/e/f 'd/g h'; chmod -R 700 d; ln -s e d/l
  args: { path: $DIR/d, state: directory, mode: "u=rwX,go=rX", recurse: true }
  expect: { change: [mode 0700 → 0755 of $DIR/d, owner or mode below $DIR/d] }
  verify: test "$(stat -c %a d/e/f)" = 755
- name: everything below is right
  setup: mkdir -p d/e; touch d/e/f; chmod -R u=rwX,go= d
  args: { path: $DIR/d, state: directory, mode: "u=rwX,go=", recurse: true }
  expect: { change: none }
- name: a hard link in the place of another file keeps that file
  setup: echo new > f; echo precious > h
  args: { src: $DIR/f, path: $DIR/h, state: hard }
  expect: { error: "h is a file" }
  verify: test "$(cat h)" = precious
- name: a hard link in the place of another file, forced
  setup: echo new > f; echo old > h
  args: { src: $DIR/f, path: $DIR/h, state: hard, force: true }
  expect: { change: [link $DIR/h → $DIR/f] }
  verify: test f -ef h
- name: a link in the place of an empty directory, forced
  setup: mkdir l; touch f
  args: { src: f, path: $DIR/l, state: link, force: true }
  expect: { change: [link $DIR/l → f] }
  verify: test "$(readlink l)" = f
- name: a link in the place of a directory with a file in it, forced
  setup: mkdir l; touch l/.precious f
  args: { src: f, path: $DIR/l, state: link, force: true }
  expect: { error: not empty }
  verify: test -e l/.precious
- name: a link in the place of an empty directory
  setup: mkdir l; touch f
  args: { src: f, path: $DIR/l, state: link }
  expect: { error: "l is a directory" }
- name: a mode of four digits clears the setgid bit of a directory
  setup: mkdir d; chmod 2755 d
  args: { path: $DIR/d, state: directory, mode: "0755" }
  expect: { change: [mode 2755 → 0755 of $DIR/d], result: { mode: "0755" } }
- name: a new directory below one with the setgid bit has the mode that is given
  setup: mkdir d; chmod 2755 d
  args: { path: $DIR/d/e, state: directory, mode: "0755" }
  expect: { change: [create $DIR/d/e/], result: { mode: "0755" } }
- name: a new directory without a mode inherits the setgid bit
  setup: mkdir d; chmod 2755 d
  args: { path: $DIR/d/e, state: directory }
  expect: { change: [create $DIR/d/e/], result: { mode: "2755" } }
- name: a link that is there, as Ansible tells it
  setup: touch f; ln -s f l
  args: { path: $DIR/l, src: f, state: link }
  expect: { change: none, result: { state: link, mode: "0777", src: f } }
- name: a hard link, as Ansible tells it
  setup: touch f
  args: { path: $DIR/l, src: $DIR/f, state: hard }
  expect: { change: ["link $DIR/l → $DIR/f"], result: { state: hard, src: $DIR/f } }
- name: a directory whose path goes up from a directory that is not there yet
  args: { path: $DIR/a/../b, state: directory }
  expect: { change: [create $DIR/a/../b/] }
  verify: test -d a && test -d b
- name: the mode of a new link applies to its target
  setup: touch key; chmod 644 key
  args: { src: key, dest: $DIR/l, state: link, mode: "0600", force: true }
  expect: { runs: [1, 3], result: { state: link } }
  verify: test "$(stat -c %a key)" = 600
- name: without follow, the target of a link keeps its mode
  setup: touch key; chmod 644 key; ln -s key l
  args: { src: key, dest: $DIR/l, state: link, mode: "0600", follow: false }
  expect: { change: none }
- name: the mode of an existing hard link
  setup: touch key; chmod 644 key; ln key l
  args: { src: $DIR/key, dest: $DIR/l, state: hard, mode: "0600" }
  expect: {}
  verify: test "$(stat -c %a key)" = 600
- name: touch preserves one timestamp
  setup: touch -d @1000 f
  args: { path: $DIR/f, state: touch, modification_time: preserve }
  expect: {}
  verify: test "$(stat -c %Y f)" = 1000 && test "$(stat -c %X f)" != 1000
  second_run: changed
- name: modification_time without touch
  setup: touch -d @1000 f
  args: { path: $DIR/f, modification_time: now }
  expect: { change: [touch $DIR/f] }
  verify: test "$(stat -c %Y f)" != 1000 && test "$(stat -c %X f)" = 1000
  second_run: changed
- name: recurse without state, which leaves what links lead to
  setup: mkdir d; touch d/f out; chmod 644 out; ln -s ../out d/l
  args: { path: $DIR/d, recurse: true, mode: "0700" }
  expect: {}
  verify: test "$(stat -c %a d/f) $(stat -c %a out)" = '700 644'
- name: recurse with follow also changes what links lead to
  setup: mkdir d out; touch out/f; ln -s ../out d/l; ln -s none d/dangling
  args: { path: $DIR/d, recurse: true, follow: true, mode: "0700" }
  expect: {}
  verify: test "$(stat -c %a out/f)" = 700
- name: a link without src keeps its target
  setup: touch f; ln -s f l
  args: { path: $DIR/l, state: link, mode: "0600" }
  expect: {}
  verify: test "$(readlink l) $(stat -c %a f)" = 'f 600'
- name: a new link without src
  args: { path: $DIR/l, state: link }
  expect: { error: src is required }
- name: src without state changes a link
  setup: touch f g; ln -s f l
  args: { path: $DIR/l, src: g }
  expect: { change: [link $DIR/l → g] }
- name: a hard link into a directory
  setup: touch f; mkdir d
  args: { path: $DIR/d, src: $DIR/f, state: hard }
  expect: { runs: [2, 3] }
  verify: test "$(stat -c %h d/f)" = 2
- name: a date as the time of a new file
  args: { path: $DIR/f, state: touch, modification_time: "202003041516.17", access_time: preserve }
  expect: { runs: [2, 4] }
  verify: test "$(date -r f '+%F %T')" = '2020-03-04 15:16:17'
- name: a date in another format, for all in a directory
  setup: mkdir d; touch d/f
  args: { path: $DIR/d, recurse: true, modification_time: 4.3.2020, modification_time_format: "%d.%m.%Y" }
  expect: { change: [touch $DIR/d], runs: [2, 3] }
  verify: test "$(date -r d/f +%F)" = 2020-03-04
- name: a date that does not exist
  args: { path: $DIR/f, state: touch, modification_time: "202013041516.17" }
  expect: { error: a date in the format }
- name: a touched file that cannot get its owner is removed again
  args: { path: $DIR/f, state: touch, owner: no-such-user }
  expect: { error: no-such-user }
  verify: test ! -e f
