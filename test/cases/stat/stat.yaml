- name: reports a missing path
  args: { path: $DIR/none/at/all }
  expect: { change: none, result: { stat: { exists: false } } }
- name: reports a file with its checksum
  setup: printf x > f; chmod 4751 f
  args: { path: $DIR/f, get_checksum: "yes" }
  expect:
    change: none
    result:
      {
        stat:
          {
            exists: true,
            isreg: true,
            isdir: false,
            islnk: false,
            mode: "4751",
            size: 1,
            checksum: 2d711642b726b04401627ca9fbac32f5c8530fb1903cc4db02258717921a4881,
          },
      }
- name: reports a directory
  setup: mkdir -m 1777 d
  args: { path: $DIR/d/ }
  expect: { change: none, result: { stat: { isdir: true, mode: "1777" } } }
- name: reports a symlink target that contains newlines
  setup: "ln -s 'one\n\ntwo' l"
  args: { path: $DIR/l }
  expect: { change: none, runs: [2, 2], result: { stat: { islnk: true, lnk_target: "one\n\ntwo" } } }
- name: follows a symlink
  setup: printf ab > f; ln -s f l
  args: { path: $DIR/l, follow: true }
  expect: { change: none, result: { stat: { isreg: true, size: 2 } } }
- name: computes a SHA-1 checksum
  setup: printf x > f
  args: { path: $DIR/f, get_checksum: true, checksum_algorithm: sha1 }
  expect: { change: none, runs: [2, 2], result: { stat: { checksum: 11f6ad8ec52a2984abaafd7c3b516503785c2072 } } }
- name: fails if the checksum program is missing
  setup: printf x > f
  args: { path: $DIR/f, get_checksum: true, checksum_algorithm: sha384 }
  shells: [busybox]
  expect: { error: sha384sum is not installed on this host }
- name: reports a followed dangling symlink as missing
  setup: ln -s none l
  args: { path: $DIR/l, follow: true }
  expect: { change: none, result: { stat: { exists: false } } }
- name: resolves a chain of relative symlinks
  setup: mkdir d; touch f; ln -s f g; ln -s ../g d/l
  args: { path: $DIR/d/l }
  expect: { change: none, runs: [2, 2], result: { stat: { islnk: true, lnk_target: ../g, lnk_source: $DIR/f } } }
- name: reports an unknown MIME type if file is not installed
  shells: [busybox]
  setup: echo text > f
  args: { path: $DIR/f, get_mime: true }
  expect: { change: none, runs: [2, 2], result: { stat: { mimetype: unknown } } }
- name: reports the MIME type
  shells: [dash]
  setup: echo text > f
  args: { path: $DIR/f, get_mime: true }
  expect: { change: none, runs: [2, 2], result: { stat: { mimetype: text/plain, charset: us-ascii } } }
