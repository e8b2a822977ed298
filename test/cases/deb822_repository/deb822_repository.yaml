- name: adds a repository
  needs: systemd
  watch: "find /etc/apt/sources.list.d /etc/apt/keyrings -ls 2>/dev/null || true"
  cleanup: rm -f /etc/apt/sources.list.d/case-one.sources
  args: { name: Case One, uris: "http://a.example/debian", suites: [stable, testing], components: main, signed_by: /usr/share/keyrings/a.gpg }
  expect:
    change: [create /etc/apt/sources.list.d/case-one.sources]
    runs: [3, 4]
    result: { dest: /etc/apt/sources.list.d/case-one.sources }
  verify: "printf '%s\\n' 'X-Repolib-Name: Case One' 'Types: deb' 'URIs: http://a.example/debian' 'Suites: stable testing' 'Components: main' 'Signed-By: /usr/share/keyrings/a.gpg' | cmp - /etc/apt/sources.list.d/case-one.sources"
- name: changes the suite and disables the repository
  needs: systemd
  setup: "printf '%s\\n' 'X-Repolib-Name: case' 'Types: deb' 'URIs: http://a.example/' 'Suites: old' >/etc/apt/sources.list.d/case.sources"
  cleanup: rm -f /etc/apt/sources.list.d/case.sources
  args: { name: case, uris: "http://a.example/", suites: new, components: main, enabled: false }
  expect: { change: [change /etc/apt/sources.list.d/case.sources], runs: [3, 4] }
  verify: |
    grep -qx 'Suites: new' /etc/apt/sources.list.d/case.sources && grep -qx 'Enabled: no' /etc/apt/sources.list.d/case.sources
- name: embeds an inline key
  needs: systemd
  cleanup: rm -f /etc/apt/sources.list.d/case.sources
  args: { name: case, uris: "http://a.example/", suites: x, components: main, signed_by: "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nmDMEZ\n-----END PGP PUBLIC KEY BLOCK-----\n" }
  expect: { runs: [3, 4] }
  verify: grep -qx ' mDMEZ' /etc/apt/sources.list.d/case.sources && grep -qx ' [.]' /etc/apt/sources.list.d/case.sources
- name: removes the repository and its key
  needs: systemd
  setup: mkdir -p /etc/apt/keyrings; echo x >/etc/apt/keyrings/case.gpg; echo 'Types; deb' >/etc/apt/sources.list.d/case.sources
  cleanup: rm -f /etc/apt/sources.list.d/case.sources /etc/apt/keyrings/case.gpg
  args: { name: case, state: absent }
  expect: { change: [remove /etc/apt/keyrings/case.gpg, remove /etc/apt/sources.list.d/case.sources], runs: [3, 5] }
  verify: test ! -e /etc/apt/sources.list.d/case.sources && test ! -e /etc/apt/keyrings/case.gpg
- name: changes nothing if the repository is already absent
  needs: systemd
  args: { name: case, state: absent }
  expect: { change: none, runs: [3, 3] }
