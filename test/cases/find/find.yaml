- name: by glob, not below
  setup: mkdir d; touch a.tar 'b c.tar' d/e.tar x.txt .h.tar
  args: { paths: $DIR, patterns: "*.tar" }
  expect: { change: none, result: { matched: 2 } }
- name: below, hidden, of a name with a line break
  setup: "mkdir -p d/e; printf ab > 'd/e/f\nlinks'; touch .h"
  args: { paths: [$DIR], recurse: true, patterns: "*links" }
  expect:
    {
      change: none,
      result:
        {
          matched: 1,
          files: [{ path: "$DIR/d/e/f\nlinks", size: 2, isreg: true, isdir: false, islnk: false }],
        },
    }
- name: below a link, with follow
  setup: mkdir d d/e x; touch x/y; ln -s ../../x d/e/l; ln -s none d/broken
  args: { path: $DIR/d, recurse: true, follow: true }
  expect: { change: none, result: { matched: 1, files: [{ path: $DIR/d/e/l/y }] } }
- name: not below a link
  setup: mkdir d x; touch x/y; ln -s ../x d/l
  args: { path: $DIR/d, recurse: true }
  expect: { change: none, result: { matched: 0 } }
- name: folders
  setup: mkdir d e; touch f
  args: { path: $DIR, file_type: directory, excludes: e }
  expect: { change: none, result: { matched: 1, files: [{ path: $DIR/d, isdir: true }] } }
- name: by size
  setup: printf 123 > a; head -c 2000 /dev/zero > b
  args: { path: $DIR, size: 1k }
  expect: { change: none, result: { matched: 1, files: [{ path: $DIR/b }] } }
- name: by age
  setup: touch -d '2020-01-01' a; touch b
  args: { path: $DIR, age: 30d }
  expect: { change: none, result: { matched: 1, files: [{ path: $DIR/a }] } }
- name: a folder that is not there
  args: { paths: [$DIR/none] }
  expect: { change: none, result: { matched: 0 } }
- name: by content, at the beginning of a line
  setup: mkdir -p d/e; printf 'x\nneedle 5\n' > d/a; printf 'a needle 5\n' > d/b; printf 'needle 1\n' > "d/e/c ' d"
  args: { paths: $DIR/d, contains: "needle [0-9]", recurse: true, patterns: "[abc]*" }
  expect: { change: none, result: { matched: 2 } }
- name: by names and content
  setup: mkdir -p d/e; for name in a b e/a c; do echo needle > d/$name; done; echo hay > d/b
  args: { paths: $DIR/d, contains: needle, recurse: true, patterns: [a, b] }
  expect: { change: none, result: { matched: 2 } }
- name: an expression that is none
  setup: mkdir d; echo a > d/a
  args: { paths: $DIR/d, contains: "(" }
  expect: { error: could not search all directories }
- name: a line break in the name of a folder
  setup: "mkdir 'a\n$(touch pwned)'; touch 'a\n$(touch pwned)/f'"
  args: { paths: ["$DIR/a\n$(touch pwned)"] }
  expect: { change: none, result: { matched: 1, examined: 1 } }
  verify: test ! -e pwned
- name: the flags and checksums that Ansible gives
  setup: printf x > f; chmod 4751 f; ln f g
  args: { path: $DIR, patterns: f, get_checksum: true }
  expect:
    change: none
    runs: [2, 2]
    result:
      msg: All paths examined
      files:
        - {
            path: $DIR/f,
            checksum: 11f6ad8ec52a2984abaafd7c3b516503785c2072,
            nlink: 2,
            isreg: true,
            isblk: false,
            ischr: false,
            isfifo: false,
            issock: false,
            isuid: true,
            isgid: false,
            rusr: true,
            wgrp: false,
            xoth: true,
          }
- name: by expressions, which match at the beginning of the name
  setup: touch a1.log ba1.log c
  args: { path: $DIR, patterns: 'a\d', use_regex: true }
  expect: { change: none, result: { matched: 1, files: [{ path: $DIR/a1.log }] } }
- name: all but those of an expression
  setup: touch a1.log c
  args: { path: $DIR, excludes: 'a\d', use_regex: true }
  expect: { change: none, result: { matched: 1, files: [{ path: $DIR/c }] } }
- name: by content, with an expression of Python's
  setup: printf 'port 80\n' > a; printf 'port d\n' > b
  args: { path: $DIR, contains: '(?:port)\s\d+' }
  expect: { change: none, result: { matched: 1, files: [{ path: $DIR/a }] } }
- name: not more than are wanted
  setup: touch a b c
  args: { path: $DIR, limit: 2 }
  expect: { change: none, result: { matched: 2 } }
- name: by mode
  setup: touch a b; chmod 640 a; chmod 644 b
  args: { path: $DIR, mode: "u=rw,g=r" }
  expect: { change: none, result: { matched: 1, files: [{ path: $DIR/a }] } }
- name: by one of several permissions
  setup: touch a b; chmod 640 a; chmod 604 b
  args: { path: $DIR, mode: "0006", exact_mode: false }
  expect: { change: none, result: { matched: 1, files: [{ path: $DIR/b }] } }
- name: by content that spans lines
  setup: printf 'x\none\ntwo\n' > a; printf 'one\n' > b
  args: { path: $DIR, contains: 'one\ntwo', read_whole_file: true }
  expect: { change: none, runs: [3, 3], result: { matched: 1, files: [{ path: $DIR/a }] } }
- name: by content in another encoding
  setup: printf 'J\366rg\n' > a
  args: { path: $DIR, contains: Jörg, encoding: latin-1 }
  expect: { change: none, runs: [2, 2], result: { matched: 1 } }
- name: a file among the paths is skipped
  setup: touch a
  args: { paths: [$DIR/a, $DIR] }
  expect: { change: none, result: { matched: 1, msg: "Not all paths examined, check warnings for details" } }
- name: by content, with an expression that grep lacks
  setup: echo 'Port 80' > a
  args: { path: $DIR, contains: '(?i)port(?= 80)' }
  expect: { change: none, runs: [2, 2], result: { matched: 1 } }
