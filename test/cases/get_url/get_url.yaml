- name: downloads a file and verifies its checksum
  setup: printf abc > from
  args:
    {
      url: "file://$DIR/from",
      dest: $DIR/to,
      checksum: "sha256:BA7816BF8F01CFEA414140DE5DAE2223B00361A396177A9CB410FF61F20015AD",
      mode: "0755",
      headers: { X-A: 'b " c' },
    }
  shells: [dash, bash]
  expect:
    {
      change: [create $DIR/to],
      result: { mode: "0755", checksum: ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad },
    }
- name: keeps the old file on a checksum mismatch
  setup: printf abc > from; printf old > to
  args:
    {
      url: "file://$DIR/from",
      dest: $DIR/to,
      checksum: "sha256:0000000000000000000000000000000000000000000000000000000000000000",
    }
  shells: [dash, bash]
  expect: { error: "sha256 is ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad, expected 0000" }
  verify: test "$(cat to)" = old && test "$(ls -A | sort | tr '\n' ' ')" = 'from to '
- name: downloads into a directory using a checksum file
  setup: printf abc > from; (echo 1111111111111111111111111111111111111111111111111111111111111111 other; sha256sum from) > sums; mkdir d
  args: { url: "file://$DIR/from", dest: $DIR/d, checksum: "sha256:file://$DIR/sums" }
  shells: [dash, bash]
  expect: { change: [create $DIR/d/from], runs: [2, 3] }
- name: keeps an existing file if no checksum is given
  setup: printf abc > to
  args: { url: "file://$DIR/none", dest: $DIR/to }
  expect: { change: none }
- name: fails for a missing source
  args: { url: "file://$DIR/none", dest: $DIR/to }
  shells: [dash, bash]
  expect: { error: could not fetch }
  verify: test -z "$(ls -A)"
- name: verifies an MD5 checksum
  setup: printf abc > from
  args: { url: "file://$DIR/from", dest: $DIR/to, checksum: "md5:900150983cd24fb0d6963f7d28e17f72" }
  shells: [dash, bash]
  expect: { change: [create $DIR/to], runs: [2, 3] }
- name: rejects a wrong SHA-1 checksum
  setup: printf abc > from; printf old > to
  args: { url: "file://$DIR/from", dest: $DIR/to, checksum: "sha1:0000000000000000000000000000000000000000" }
  shells: [dash, bash]
  expect: { error: "sha1 is a9993e364706816aba3e25717850c26c9cd0d89d, expected 0000" }
  verify: test "$(cat to)" = old && test "$(ls -A | sort | tr '\n' ' ')" = 'from to '
- name: uses a SHA-512 checksum file
  setup: printf abc > from; sha512sum from > sums
  args: { url: "file://$DIR/from", dest: $DIR/to, checksum: "sha512:file://$DIR/sums" }
  shells: [dash, bash]
  expect: { change: [create $DIR/to], runs: [3, 4] }
