- name: pushed, gzipped, with a link and names that need quoting
  setup: mkdir d w; cd w; mkdir "a b"; printf one > "a b/it's"; printf two > ü; ln -s ü l; tar -czf ../../controller/x.tgz .; cd ..; rm -r w
  args: { src: x.tgz, dest: $DIR/d, list_files: true }
  expect: { change: [unpack x.tgz into $DIR/d], runs: [1, 2], uploads: 1 }
  verify: test "$(cat "d/a b/it's" d/l)" = onetwo && test "$(ls -A d | wc -l)" = 3
- name: one file has other content of the same size
  setup: mkdir d; printf one > d/f; tar -cf ../controller/x.tar -C d f; printf two > d/f
  args: { src: x.tar, dest: $DIR/d }
  expect: { change: [unpack x.tar into $DIR/d], after: "other content\n", uploads: 1 }
  verify: test "$(cat d/f)" = one
- name: of the host
  needs: root
  setup: mkdir d s; printf one > s/f; ln -s f s/l; mkdir s/e; tar -czf x.tar.gz -C s f l e
  args: { src: $DIR/x.tar.gz, dest: $DIR/d, remote_src: true, owner: root }
  expect: { change: [unpack $DIR/x.tar.gz into $DIR/d], runs: [2, 3], after: "f\nl\ne\n" }
  verify: test "$(cat d/f)" = one && test -f x.tar.gz
- name: a name that goes up
  setup: mkdir d; echo H4sIAAAAAAACA+3KMQqDQBAF0D3KnkBXEO9jYSEIgllDju+QKliYKgHhveYP/0/TtNNzXtIvlTD0/TvDOUP3cUfflSGqXNIf7I86bjmnbV3r1d+3/aZeCQAAAAAAAAAAgDs6AKouSMwAKAAA | base64 -d > ../controller/x.tgz
  args: { src: x.tgz, dest: $DIR/d }
  expect: { error: has a path outside the destination }
  verify: test -z "$(ls -A d)"
- name: a file behind the archive's own link
  setup: mkdir d out w; cd w; ln -s ../out l; tar -cf a l; rm l; mkdir l; printf x > l/f; tar -cf b l/f; (head -c 512 a; cat b) > ../../controller/x.tar
  args: { src: x.tar, dest: $DIR/d }
  expect: { error: would write through a link }
  verify: test -z "$(ls -A out)"
- name: an absolute name, of the host
  setup: mkdir d; printf x > evil; tar -cPf x.tar "$PWD/evil"
  args: { src: $DIR/x.tar, dest: $DIR/d, remote_src: true }
  shells: [dash]
  expect: { error: has a path outside the destination }
- name: no archive
  files: { x.tar: "<html>" }
  args: { src: x.tar, dest: $DIR }
  expect: { error: not a tar archive }
- name: zip, by what it creates
  setup: mkdir d; echo UEsDBAoAAAAAAAAAIVCDFtyMAQAAAAEAAAABAAAAZnhQSwECHgMKAAAAAAAAACFQgxbcjAEAAAABAAAAAQAAAAAAAAABAAAApIEAAAAAZlBLBQYAAAAAAQABAC8AAAAgAAAAAAA= | base64 -d > x.zip
  args: { src: $DIR/x.zip, dest: $DIR/d, remote_src: true, creates: $DIR/d/f }
  expect: { change: [unpack $DIR/x.zip into $DIR/d], runs: [3, 4] }
  verify: test "$(cat d/f)" = x
- name: no such folder
  setup: printf x > f; tar -cf ../controller/x.tar f
  args: { src: x.tar, dest: $DIR/d }
  expect: { error: does not exist }
- name: packed by xz, with a mode
  setup: mkdir d s; printf one > s/f; tar -cf - -C s f | xz > x.tar.xz
  args: { src: $DIR/x.tar.xz, dest: $DIR/d, remote_src: true, mode: "u=rwX,go=" }
  shells: [dash, bash]
  expect: { after: "f\n", runs: [2, 3] }
  verify: test "$(cat d/f)" = one && test "$(stat -c %a d/f)" = 600
- name: packed by bzip2
  setup: mkdir d s; printf one > s/f; tar -cf - -C s f | bzip2 > x.tar.bz2
  args: { src: $DIR/x.tar.bz2, dest: $DIR/d, remote_src: true }
  shells: [dash, bash]
  expect: { after: "f\n", runs: [2, 3] }
- name: zip, looked at
  setup: mkdir d; echo UEsDBAoAAAAAAAAAIVCDFtyMAQAAAAEAAAABAAAAZnhQSwECHgMKAAAAAAAAACFQgxbcjAEAAAABAAAAAQAAAAAAAAABAAAApIEAAAAAZlBLBQYAAAAAAQABAC8AAAAgAAAAAAA= | base64 -d > x.zip
  args: { src: $DIR/x.zip, dest: $DIR/d, remote_src: true, list_files: true }
  expect: { after: "f\n", runs: [2, 3], result: { files: [f] } }
  verify: test "$(cat d/f)" = x
- name: cut short
  setup: mkdir d s; head -c 9000 /dev/zero > s/f; tar -cf - -C s f | gzip -1 | head -c 60 > x.tar.gz
  args: { src: $DIR/x.tar.gz, dest: $DIR/d, remote_src: true }
  expect: { error: "" }
  verify: test -z "$(ls -A d)"
- name: packed by zstd
  setup: mkdir d s; printf one > s/f; tar -cf - -C s f | zstd -q > x.tar.zst
  args: { src: $DIR/x.tar.zst, dest: $DIR/d, remote_src: true }
  shells: [dash, bash]
  expect: { after: "f\n", runs: [2, 3] }
  verify: test "$(cat d/f)" = one
- name: only some, without the folder around them
  setup: mkdir -p d/sub w/top/sub w/top/not; cd w; printf a > top/a; printf b > "top/sub/b 'c'"; printf x > top/not/x; printf r > top/README; tar -czf ../../controller/x.tgz top; cd ..; rm -r w; printf old > d/a
  args: { src: x.tgz, dest: $DIR/d, include: [top/a, top/sub/], extra_opts: [--strip-components=1] }
  expect: { runs: [1, 2], uploads: 1 }
  verify: test "$(cat d/a "d/sub/b 'c'")" = ab && test "$(find d | wc -l)" = 4
- name: not these, of the host, with names as tar has them after ./
  setup: mkdir -p d w/doc/x w/bin; cd w; printf a > bin/a; printf m > doc/x/M.md; printf n > doc/n; printf s > bin/*s; tar -cf ../x.tar .; cd ..; rm -r w
  args: { src: $DIR/x.tar, dest: $DIR/d, remote_src: true, exclude: ["*.md", bin/a] }
  expect: { runs: [2, 3] }
  verify: test "$(cat d/doc/n d/bin/*)" = ns && test ! -e d/doc/x/M.md && test ! -e d/bin/a
- name: an exclusion that leaves nothing
  setup: mkdir d; printf x > f; tar -cf ../controller/x.tar f
  args: { src: x.tar, dest: $DIR/d, exclude: ["*"] }
  expect: { change: none }
- name: part of a zip, by names that are globs to unzip
  setup: mkdir d; echo UEsDBAoAAAAAAAAAIVCDFtyMAQAAAAEAAAABAAAAZnhQSwECHgMKAAAAAAAAACFQgxbcjAEAAAABAAAAAQAAAAAAAAABAAAApIEAAAAAZlBLBQYAAAAAAQABAC8AAAAgAAAAAAA= | base64 -d > x.zip
  args: { src: $DIR/x.zip, dest: $DIR/d, remote_src: true, include: ["[ef]"] }
  expect: { after: "f\n", runs: [2, 3] }
  verify: test "$(cat d/f)" = x
- name: from a URL, by what it creates
  setup: mkdir d s; printf one > s/f; ln -s f s/l; tar -czf x.tgz -C s .
  args: { src: "http://127.0.0.1:1/x.tgz", dest: $DIR/d, remote_src: true, creates: $DIR/d/f }
  shells: [dash, bash]
  expect: { error: "could not fetch http://127.0.0.1:1/x.tgz" }
  verify: test -z "$(ls -A d)"
- name: a link and a folder change places, and modes are kept
  setup: mkdir -p d/was-folder s/was-link; ln -s /nowhere d/was-link; ln -s was-link s/new; printf one > s/was-link/f; chmod 711 s/was-link; tar -czf ../controller/x.tgz -C s .
  args: { src: x.tgz, dest: $DIR/d }
  expect: { runs: [1, 2], uploads: 1 }
  verify: test "$(stat -c %a d/was-link)" = 711 && test "$(readlink d/new)" = was-link && test -d d/was-folder && test "$(cat d/was-link/f)" = one && test "$(ls -A d | wc -l)" = 3
- name: a file in the place of a folder
  setup: mkdir -p d/f; printf x > f; tar -cf ../controller/x.tar f
  args: { src: x.tar, dest: $DIR/d }
  expect: { error: "is a directory: $DIR/d/f" }
  verify: test "$(ls -A d)" = f
- name: an option that would run a program
  args: { src: x.tar, dest: $DIR, extra_opts: ["--to-command=sh"] }
  expect: { error: is not supported; to skip files }
- name: of the host, as older roles say it
  setup: mkdir d s; printf one > s/f; tar -cf x.tar -C s f
  args: { src: $DIR/x.tar, dest: $DIR/d, copy: false }
  expect: { change: [unpack $DIR/x.tar into $DIR/d], runs: [2, 3] }
  verify: test "$(cat d/f)" = one && test -f x.tar
- name: without a directory at the front, where names begin with ./
  setup: mkdir -p d w/bin; printf a > w/bin/a; tar -czf ../controller/x.tgz -C w .
  args: { src: x.tgz, dest: $DIR/d, extra_opts: [--strip-components=1] }
  expect: { runs: [1, 2], uploads: 1 }
  verify: test "$(cat d/bin/a)" = a
- name: the mode is also that of the destination, where the archive names it
  setup: mkdir -m 755 d e; mkdir w; printf a > w/a; tar -czf ../controller/x.tgz w
  args: { src: x.tgz, dest: $DIR/d, mode: "0750", extra_opts: [--strip-components=1] }
  expect: { runs: [1, 2], uploads: 1 }
  verify: test "$(stat -c %a d)" = 750
- name: the mode is not that of the destination, where the archive has its own directory
  setup: mkdir -m 755 d; mkdir w; printf a > w/a; tar -czf ../controller/x.tgz w
  args: { src: x.tgz, dest: $DIR/d, mode: "0750" }
  expect: { runs: [1, 2], uploads: 1 }
  verify: test "$(stat -c %a d d/w | tr '\n' ' ')" = "755 750 "
- name: owner and mode apply to directories that the archive only implies
  needs: root
  setup: mkdir -p app/sub out; touch app/sub/f; tar -cf a.tar app/sub/f
  args: { src: $DIR/a.tar, dest: $DIR/out, remote_src: true, owner: "65534", group: "65534", mode: "0640" }
  expect: { runs: [2, 3] }
  verify: test "$(stat -c %u:%g:%a out/app out/app/sub | uniq)" = 65534:65534:750
- name: options with a value as a word of its own, and names among them
  setup: mkdir -p in/top out; touch in/top/a in/top/b in/top/b.md; tar -cf a.tar -C in top
  args: { src: $DIR/a.tar, dest: $DIR/out, remote_src: true, extra_opts: [--strip-components, 1, --wildcards, "*/b*", --exclude=*.md] }
  expect: { runs: [2, 3] }
  verify: test "$(ls out)" = b
- name: keep_newer replaces only older files
  setup: mkdir in out; echo a > in/new; echo a > in/old; touch -t 202001010000 in/*; tar -cf a.tar -C in new old; echo mine > out/new; echo mine > out/old; touch -t 201901010000 out/old
  args: { src: $DIR/a.tar, dest: $DIR/out, remote_src: true, keep_newer: true }
  expect: { runs: [2, 3] }
  verify: test "$(cat out/new) $(cat out/old)" = 'mine a'
  second_run: skip
- name: the password in a URL is not shown
  args: { src: "http://me:secret@127.0.0.1:1/a.tar", dest: $DIR, remote_src: true }
  expect: { error: "could not fetch http://***@127.0.0.1:1/a.tar" }
