- name: nothing there
  args: { path: $DIR/none/at/all }
  expect: { change: none, result: { stat: { exists: false } } }
- name: a file, with its checksum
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
- name: a directory
  setup: mkdir -m 1777 d
  args: { path: $DIR/d/ }
  expect: { change: none, result: { stat: { isdir: true, mode: "1777" } } }
- name: a link with a name of two lines
  setup: "ln -s 'one\n\ntwo' l"
  args: { path: $DIR/l }
  expect: { change: none, result: { stat: { islnk: true, lnk_target: "one\n\ntwo" } } }
- name: through a link
  setup: printf ab > f; ln -s f l
  args: { path: $DIR/l, follow: true }
  expect: { change: none, result: { stat: { isreg: true, size: 2 } } }
- name: a checksum of another algorithm
  setup: printf x > f
  args: { path: $DIR/f, get_checksum: true, checksum_algorithm: sha1 }
  expect: { change: none, runs: [2, 2], result: { stat: { checksum: 11f6ad8ec52a2984abaafd7c3b516503785c2072 } } }
- name: a checksum that the host has no program for
  setup: printf x > f
  args: { path: $DIR/f, get_checksum: true, checksum_algorithm: sha384 }
  shells: [busybox]
  expect: { error: sha384sum is not installed on this host }
- name: a link to nothing, followed
  setup: ln -s none l
  args: { path: $DIR/l, follow: true }
  expect: { change: none, result: { stat: { exists: false } } }
- name: where a relative link leads
  setup: mkdir d; touch f; ln -s ../f d/l
  args: { path: $DIR/d/l }
  expect: { change: none, result: { stat: { islnk: true, lnk_target: ../f, lnk_source: $DIR/f } } }
- name: the MIME type, which is unknown without the program file
  shells: [busybox]
  setup: echo text > f
  args: { path: $DIR/f, get_mime: true }
  expect: { change: none, runs: [2, 2], result: { stat: { mimetype: unknown } } }
- name: the MIME type
  shells: [dash]
  setup: echo text > f
  args: { path: $DIR/f, get_mime: true }
  expect: { change: none, runs: [2, 2], result: { stat: { mimetype: text/plain, charset: us-ascii } } }
