- name: adds a source line
  needs: systemd
  args:
    repo: deb [trusted=yes] file:/srv/tsplay-case ./
    filename: tsplay-case
    update_cache: false
  watch: ls -la /etc/apt/sources.list.d
  expect:
    runs:
    - 2
    - 3
  verify: grep -qx 'deb \[trusted=yes\] file:/srv/tsplay-case \./' /etc/apt/sources.list.d/tsplay-case.list
  cleanup: rm -f /etc/apt/sources.list.d/tsplay-case.list
- name: removes the file together with its last line
  needs: systemd
  setup: echo 'deb [trusted=yes] file:/srv/tsplay-case ./' >/etc/apt/sources.list.d/tsplay-case.list
  args:
    repo: deb [trusted=yes] file:/srv/tsplay-case ./
    state: absent
    update_cache: false
  watch: ls -la /etc/apt/sources.list.d
  expect:
    change:
    - remove /etc/apt/sources.list.d/tsplay-case.list
    runs:
    - 2
    - 3
  verify: test ! -e /etc/apt/sources.list.d/tsplay-case.list
- name: absent removes the line from all files
  needs: systemd
  setup: cd /etc/apt/sources.list.d; echo 'deb file:/srv/twice ./' | tee case-a.list >case-b.list
  args: { repo: 'deb file:/srv/twice ./', state: absent, update_cache: false }
  expect: { runs: [3, 5] }
  verify: "! grep -rq twice /etc/apt/sources.list.d"
