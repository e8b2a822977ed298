- name: extracts an uploaded tar.gz with a symlink and names that need quoting
  setup: mkdir d w; cd w; mkdir "a b"; printf one > "a b/it's"; printf two > ü; ln -s ü l; tar -czf ../../controller/x.tgz .; cd ..; rm -r w
  args: { src: x.tgz, dest: $DIR/d, list_files: true }
  expect: { change: [unpack x.tgz into $DIR/d], runs: [1, 2], uploads: 1 }
  verify: test "$(cat "d/a b/it's" d/l)" = onetwo && test "$(ls -A d | wc -l)" = 3
- name: detects changed content of the same size
  setup: mkdir d; printf one > d/f; tar -cf ../controller/x.tar -C d f; printf two > d/f
  args: { src: x.tar, dest: $DIR/d }
  expect: { change: [unpack x.tar into $DIR/d], after: "other content\n", uploads: 1 }
  verify: test "$(cat d/f)" = one
- name: extracts an archive on the host
  needs: root
  setup: mkdir d s; printf one > s/f; ln -s f s/l; mkdir s/e; tar -czf x.tar.gz -C s f l e
  args: { src: $DIR/x.tar.gz, dest: $DIR/d, remote_src: true, owner: root }
  expect: { change: [unpack $DIR/x.tar.gz into $DIR/d], runs: [2, 3], after: "f\nl\ne\n" }
  verify: test "$(cat d/f)" = one && test -f x.tar.gz
- name: rejects a member that escapes the destination
  setup: mkdir d; echo H4sIAAAAAAACA+3KMQqDQBAF0D3KnkBXEO9jYSEIgllDju+QKliYKgHhveYP/0/TtNNzXtIvlTD0/TvDOUP3cUfflSGqXNIf7I86bjmnbV3r1d+3/aZeCQAAAAAAAAAAgDs6AKouSMwAKAAA | base64 -d > ../controller/x.tgz
  args: { src: x.tgz, dest: $DIR/d }
  expect: { error: has a path outside the destination }
  verify: test -z "$(ls -A d)"
- name: refuses to write through a symlink in the archive
  setup: mkdir d out w; cd w; ln -s ../out l; tar -cf a l; rm l; mkdir l; printf x > l/f; tar -cf b l/f; (head -c 512 a; cat b) > ../../controller/x.tar
  args: { src: x.tar, dest: $DIR/d }
  expect: { error: would write through a link }
  verify: test -z "$(ls -A out)"
- name: rejects an absolute member name in an archive on the host
  setup: mkdir d; printf x > evil; tar -cPf x.tar "$PWD/evil"
  args: { src: $DIR/x.tar, dest: $DIR/d, remote_src: true }
  shells: [dash]
  expect: { error: has a path outside the destination }
- name: fails for a file that is not an archive
  files: { x.tar: "<html>" }
  args: { src: x.tar, dest: $DIR }
  expect: { error: not a tar archive }
- name: extracts a zip archive with creates
  setup: mkdir d; echo UEsDBAoAAAAAAAAAIVCDFtyMAQAAAAEAAAABAAAAZnhQSwECHgMKAAAAAAAAACFQgxbcjAEAAAABAAAAAQAAAAAAAAABAAAApIEAAAAAZlBLBQYAAAAAAQABAC8AAAAgAAAAAAA= | base64 -d > x.zip
  args: { src: $DIR/x.zip, dest: $DIR/d, remote_src: true, creates: $DIR/d/f }
  expect: { change: [unpack $DIR/x.zip into $DIR/d], runs: [3, 4] }
  verify: test "$(cat d/f)" = x
- name: fails for a missing destination
  setup: printf x > f; tar -cf ../controller/x.tar f
  args: { src: x.tar, dest: $DIR/d }
  expect: { error: does not exist }
- name: extracts a tar.xz and applies a mode
  setup: mkdir d s; printf one > s/f; tar -cf - -C s f | xz > x.tar.xz
  args: { src: $DIR/x.tar.xz, dest: $DIR/d, remote_src: true, mode: "u=rwX,go=" }
  shells: [dash, bash]
  expect: { after: "f\n", runs: [2, 3] }
  verify: test "$(cat d/f)" = one && test "$(stat -c %a d/f)" = 600
- name: extracts a tar.bz2
  setup: mkdir d s; printf one > s/f; tar -cf - -C s f | bzip2 > x.tar.bz2
  args: { src: $DIR/x.tar.bz2, dest: $DIR/d, remote_src: true }
  shells: [dash, bash]
  expect: { after: "f\n", runs: [2, 3] }
- name: extracts a zip archive and lists its files
  setup: mkdir d; echo UEsDBAoAAAAAAAAAIVCDFtyMAQAAAAEAAAABAAAAZnhQSwECHgMKAAAAAAAAACFQgxbcjAEAAAABAAAAAQAAAAAAAAABAAAApIEAAAAAZlBLBQYAAAAAAQABAC8AAAAgAAAAAAA= | base64 -d > x.zip
  args: { src: $DIR/x.zip, dest: $DIR/d, remote_src: true, list_files: true }
  expect: { after: "f\n", runs: [2, 3], result: { files: [f] } }
  verify: test "$(cat d/f)" = x
- name: fails for a truncated archive and leaves nothing behind
  setup: mkdir d s; head -c 9000 /dev/zero > s/f; tar -cf - -C s f | gzip -1 | head -c 60 > x.tar.gz
  args: { src: $DIR/x.tar.gz, dest: $DIR/d, remote_src: true }
  expect: { error: unexpected end of file }
  verify: test -z "$(ls -A d)"
- name: extracts a tar.zst
  setup: mkdir d s; printf one > s/f; tar -cf - -C s f | zstd -q > x.tar.zst
  args: { src: $DIR/x.tar.zst, dest: $DIR/d, remote_src: true }
  shells: [dash, bash]
  expect: { after: "f\n", runs: [2, 3] }
  verify: test "$(cat d/f)" = one
- name: extracts included members and strips the top directory
  setup: mkdir -p d/sub w/top/sub w/top/not; cd w; printf a > top/a; printf b > "top/sub/b 'c'"; printf x > top/not/x; printf r > top/README; tar -czf ../../controller/x.tgz top; cd ..; rm -r w; printf old > d/a
  args: { src: x.tgz, dest: $DIR/d, include: [top/a, top/sub/], extra_opts: [--strip-components=1] }
  expect: { runs: [1, 2], uploads: 1 }
  verify: test "$(cat d/a "d/sub/b 'c'")" = ab && test "$(find d | wc -l)" = 4
- name: excludes members whose names start with ./
  setup: mkdir -p d w/doc/x w/bin; cd w; printf a > bin/a; printf m > doc/x/M.md; printf n > doc/n; printf s > bin/*s; tar -cf ../x.tar .; cd ..; rm -r w
  args: { src: $DIR/x.tar, dest: $DIR/d, remote_src: true, exclude: ["*.md", bin/a] }
  expect: { runs: [2, 3] }
  verify: test "$(cat d/doc/n d/bin/*)" = ns && test ! -e d/doc/x/M.md && test ! -e d/bin/a
- name: changes nothing if all members are excluded
  setup: mkdir d; printf x > f; tar -cf ../controller/x.tar f
  args: { src: x.tar, dest: $DIR/d, exclude: ["*"] }
  expect: { change: none }
- name: selects zip members with a glob
  setup: mkdir d; echo UEsDBAoAAAAAAAAAIVCDFtyMAQAAAAEAAAABAAAAZnhQSwECHgMKAAAAAAAAACFQgxbcjAEAAAABAAAAAQAAAAAAAAABAAAApIEAAAAAZlBLBQYAAAAAAQABAC8AAAAgAAAAAAA= | base64 -d > x.zip
  args: { src: $DIR/x.zip, dest: $DIR/d, remote_src: true, include: ["[ef]"] }
  expect: { after: "f\n", runs: [2, 3] }
  verify: test "$(cat d/f)" = x
- name: fails for an unreachable URL and leaves nothing behind
  setup: mkdir d s; printf one > s/f; ln -s f s/l; tar -czf x.tgz -C s .
  args: { src: "http://127.0.0.1:1/x.tgz", dest: $DIR/d, remote_src: true, creates: $DIR/d/f }
  shells: [dash, bash]
  expect: { error: "could not fetch http://127.0.0.1:1/x.tgz" }
  verify: test -z "$(ls -A d)"
- name: replaces a symlink with a directory and preserves modes
  setup: mkdir -p d/was-folder s/was-link; ln -s /nowhere d/was-link; ln -s was-link s/new; printf one > s/was-link/f; chmod 711 s/was-link; tar -czf ../controller/x.tgz -C s .
  args: { src: x.tgz, dest: $DIR/d }
  expect: { runs: [1, 2], uploads: 1 }
  verify: test "$(stat -c %a d/was-link)" = 711 && test "$(readlink d/new)" = was-link && test -d d/was-folder && test "$(cat d/was-link/f)" = one && test "$(ls -A d | wc -l)" = 3
- name: refuses to replace a directory with a file
  setup: mkdir -p d/f; printf x > f; tar -cf ../controller/x.tar f
  args: { src: x.tar, dest: $DIR/d }
  expect: { error: "is a directory: $DIR/d/f" }
  verify: test "$(ls -A d)" = f
- name: rejects an option that would run a program
  args: { src: x.tar, dest: $DIR, extra_opts: ["--to-command=sh"] }
  expect: { error: is not supported; to skip files }
- name: accepts the legacy copy argument for an archive on the host
  setup: mkdir d s; printf one > s/f; tar -cf x.tar -C s f
  args: { src: $DIR/x.tar, dest: $DIR/d, copy: false }
  expect: { change: [unpack $DIR/x.tar into $DIR/d], runs: [2, 3] }
  verify: test "$(cat d/f)" = one && test -f x.tar
- name: treats a leading ./ as a component to strip
  setup: mkdir -p d w/bin; printf a > w/bin/a; tar -czf ../controller/x.tgz -C w .
  args: { src: x.tgz, dest: $DIR/d, extra_opts: [--strip-components=1] }
  expect: { runs: [1, 2], uploads: 1 }
  verify: test "$(cat d/bin/a)" = a
- name: applies the mode to dest if the top directory is stripped
  setup: mkdir -m 755 d e; mkdir w; printf a > w/a; tar -czf ../controller/x.tgz w
  args: { src: x.tgz, dest: $DIR/d, mode: "0750", extra_opts: [--strip-components=1] }
  expect: { runs: [1, 2], uploads: 1 }
  verify: test "$(stat -c %a d)" = 750
- name: keeps the mode of dest if the archive has its own top directory
  setup: mkdir -m 755 d; mkdir w; printf a > w/a; tar -czf ../controller/x.tgz w
  args: { src: x.tgz, dest: $DIR/d, mode: "0750" }
  expect: { runs: [1, 2], uploads: 1 }
  verify: test "$(stat -c %a d d/w | tr '\n' ' ')" = "755 750 "
- name: applies owner and mode to implicit parent directories
  needs: root
  setup: mkdir -p app/sub out; touch app/sub/f; tar -cf a.tar app/sub/f
  args: { src: $DIR/a.tar, dest: $DIR/out, remote_src: true, owner: "65534", group: "65534", mode: "0640" }
  expect: { runs: [2, 3] }
  verify: test "$(stat -c %u:%g:%a out/app out/app/sub | uniq)" = 65534:65534:750
- name: accepts separate option values and member names in extra_opts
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
- name: redacts the password in a URL
  args: { src: "http://me:secret@127.0.0.1:1/a.tar", dest: $DIR, remote_src: true }
  expect: { error: "could not fetch http://***@127.0.0.1:1/a.tar" }
