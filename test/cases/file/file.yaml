- name: creates a directory with its parents
  args: { path: $DIR/a/b c/d/, state: directory, mode: "0750" }
  expect:
    {
      change: [create $DIR/a/b c/d/],
      provides: ["file:$DIR/a/b c/d"],
      result: { state: directory, mode: "0750" },
    }
  verify: test "$(stat -c %a 'a/b c')" = 750
- name: leaves an existing directory unchanged
  setup: mkdir -m 700 d
  args: { dest: $DIR/d, state: directory }
  expect: { change: none, result: { mode: "0700" } }
- name: changes the mode of a directory
  setup: mkdir -m 700 d
  args: { path: $DIR/d, state: directory, mode: a+rX }
  expect: { change: [mode 0700 → 0755 of $DIR/d], before: "mode 0700\n", after: "mode 0755\n" }
- name: fails if a file exists instead of the directory
  setup: touch d
  args: { path: $DIR/d, state: directory }
  expect: { error: not a directory }
- name: removes a directory tree
  setup: mkdir -p d/e; touch d/e/f; mkdir keep; ln -s ../keep d/l
  args: { path: $DIR/d, state: absent }
  expect: { change: [remove $DIR/d], result: { state: absent } }
  verify: test ! -e d && test -d keep
- name: removes a symlink without touching its target
  setup: mkdir d; touch d/f; ln -s d l
  args: { path: $DIR/l, state: absent }
  expect: { change: [remove $DIR/l] }
  verify: test -e d/f && test ! -L l
- name: changes nothing if the path is already absent
  args: { path: "$DIR/-rf $(touch pwned)", state: absent }
  expect: { change: none }
  verify: test ! -e pwned
- name: creates a symlink
  setup: touch f
  args: { src: f, path: $DIR/l, state: link }
  expect: { change: [link $DIR/l → f], after: "link to f\n", result: { state: link } }
  verify: test "$(readlink l)" = f
- name: repoints a symlink to another directory
  setup: mkdir d e; ln -s d l
  args: { src: $DIR/e, path: $DIR/l, state: link }
  expect: { change: [link $DIR/l → $DIR/e], before: "link to d\n" }
  verify: test "$(readlink l)" = "$PWD/e" && test -z "$(ls d)"
- name: refuses to create a dangling symlink
  args: { src: $DIR/none, path: $DIR/l, state: link }
  expect: { error: nothing is at }
  verify: test ! -L l && test -z "$(ls -A)"
- name: creates a dangling symlink with force
  args: { src: $DIR/none, path: $DIR/l, state: link, force: true }
  expect: { change: [link $DIR/l → $DIR/none] }
- name: refuses to replace a file with a symlink
  setup: touch f l
  args: { src: f, path: $DIR/l, state: link }
  expect: { error: is a file }
- name: creates a hard link
  setup: touch f
  args: { src: $DIR/f, path: $DIR/h, state: hard }
  expect: { change: [link $DIR/h → $DIR/f] }
  verify: test f -ef h
- name: touch creates a file
  args: { path: $DIR/t, state: touch, mode: "0600" }
  expect: { change: [create $DIR/t], result: { mode: "0600" } }
  second_run: changed
- name: touch creates a missing file when both timestamps are preserved
  args: { path: $DIR/t, state: touch, modification_time: preserve, access_time: preserve }
  expect: { change: [create $DIR/t] }
- name: changes the mode of an existing file
  setup: touch f; chmod 644 f
  args: { path: $DIR/f, mode: "0600" }
  expect: { change: [mode 0644 → 0600 of $DIR/f], result: { state: file, mode: "0600" } }
- name: fails to set the mode of a missing file
  args: { path: $DIR/f, mode: "0600" }
  expect: { error: is absent }
- name: sets modes recursively
  setup: mkdir -p d/e; touch d/e/f 'd/g h'; chmod -R 700 d; ln -s e d/l
  args: { path: $DIR/d, state: directory, mode: "u=rwX,go=rX", recurse: true }
  expect: { change: [mode 0700 → 0755 of $DIR/d, owner or mode below $DIR/d] }
  verify: test "$(stat -c %a d/e/f)" = 755
- name: changes nothing if all modes in the tree are correct
  setup: mkdir -p d/e; touch d/e/f; chmod -R u=rwX,go= d
  args: { path: $DIR/d, state: directory, mode: "u=rwX,go=", recurse: true }
  expect: { change: none }
- name: refuses to replace a file with a hard link
  setup: echo new > f; echo precious > h
  args: { src: $DIR/f, path: $DIR/h, state: hard }
  expect: { error: "h is a file" }
  verify: test "$(cat h)" = precious
- name: replaces a file with a hard link with force
  setup: echo new > f; echo old > h
  args: { src: $DIR/f, path: $DIR/h, state: hard, force: true }
  expect: { change: [link $DIR/h → $DIR/f] }
  verify: test f -ef h
- name: replaces an empty directory with a symlink with force
  setup: mkdir l; touch f
  args: { src: f, path: $DIR/l, state: link, force: true }
  expect: { change: [link $DIR/l → f] }
  verify: test "$(readlink l)" = f
- name: refuses to replace a non-empty directory even with force
  setup: mkdir l; touch l/.precious f
  args: { src: f, path: $DIR/l, state: link, force: true }
  expect: { error: not empty }
  verify: test -e l/.precious
- name: refuses to replace an empty directory without force
  setup: mkdir l; touch f
  args: { src: f, path: $DIR/l, state: link }
  expect: { error: "l is a directory" }
- name: clears the setgid bit of a directory with a four-digit mode
  setup: mkdir d; chmod 2755 d
  args: { path: $DIR/d, state: directory, mode: "0755" }
  expect: { change: [mode 2755 → 0755 of $DIR/d], result: { mode: "0755" } }
- name: does not inherit the setgid bit if a mode is given
  setup: mkdir d; chmod 2755 d
  args: { path: $DIR/d/e, state: directory, mode: "0755" }
  expect: { change: [create $DIR/d/e/], result: { mode: "0755" } }
- name: a new directory without a mode inherits the setgid bit
  setup: mkdir d; chmod 2755 d
  args: { path: $DIR/d/e, state: directory }
  expect: { change: [create $DIR/d/e/], result: { mode: "2755" } }
- name: returns Ansible's fields for an existing symlink
  setup: touch f; ln -s f l
  args: { path: $DIR/l, src: f, state: link }
  expect: { change: none, result: { state: link, mode: "0777", src: f } }
- name: returns Ansible's fields for a hard link
  setup: touch f
  args: { path: $DIR/l, src: $DIR/f, state: hard }
  expect: { change: ["link $DIR/l → $DIR/f"], result: { state: hard, src: $DIR/f } }
- name: creates a directory whose path has .. after a missing component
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
- name: changes the mode of an existing hard link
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
- name: sets modification_time without touch
  setup: touch -d @1000 f
  args: { path: $DIR/f, modification_time: now }
  expect: { change: [touch $DIR/f] }
  verify: test "$(stat -c %Y f)" != 1000 && test "$(stat -c %X f)" = 1000
  second_run: changed
- name: recurse works without state and skips symlink targets
  setup: mkdir d; touch d/f out; chmod 644 out; ln -s ../out d/l
  args: { path: $DIR/d, recurse: true, mode: "0700" }
  expect: {}
  verify: test "$(stat -c %a d/f) $(stat -c %a out)" = '700 644'
- name: recurse with follow also changes symlink targets
  setup: mkdir d out; touch out/f; ln -s ../out d/l; ln -s none d/dangling
  args: { path: $DIR/d, recurse: true, follow: true, mode: "0700" }
  expect: {}
  verify: test "$(stat -c %a out/f)" = 700
- name: a link without src keeps its target
  setup: touch f; ln -s f l
  args: { path: $DIR/l, state: link, mode: "0600" }
  expect: {}
  verify: test "$(readlink l) $(stat -c %a f)" = 'f 600'
- name: requires src for a new link
  args: { path: $DIR/l, state: link }
  expect: { error: src is required }
- name: repoints a link if src is given without state
  setup: touch f g; ln -s f l
  args: { path: $DIR/l, src: g }
  expect: { change: [link $DIR/l → g] }
- name: creates a hard link inside a directory
  setup: touch f; mkdir d
  args: { path: $DIR/d, src: $DIR/f, state: hard }
  expect: { runs: [2, 3] }
  verify: test "$(stat -c %h d/f)" = 2
- name: sets a given date on a new file
  args: { path: $DIR/f, state: touch, modification_time: "202003041516.17", access_time: preserve }
  expect: { runs: [2, 4] }
  verify: stat -c %y f | grep -q '^2020-03-04 15:16:17'
- name: sets a date in a custom format recursively
  setup: mkdir d; touch d/f
  args: { path: $DIR/d, recurse: true, modification_time: 4.3.2020, modification_time_format: "%d.%m.%Y" }
  expect: { change: [touch $DIR/d], runs: [2, 3] }
  verify: stat -c %y d/f | grep -q '^2020-03-04 '
- name: rejects an invalid date
  args: { path: $DIR/f, state: touch, modification_time: "202013041516.17" }
  expect: { error: a date in the format }
- name: removes a newly touched file if setting its owner fails
  args: { path: $DIR/f, state: touch, owner: no-such-user }
  expect: { error: no-such-user }
  verify: test ! -e f
