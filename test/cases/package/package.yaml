- name: changes nothing if the packages are installed
  needs: systemd
  args:
    name: netbase,openssl
  expect:
    change: none
- name: removes a package
  needs: systemd
  setup: 'mkdir -p deb/DEBIAN && printf ''%s\n'' ''Package: tsplay-case'' ''Version: 1.0'' ''Architecture: all'' ''Maintainer: x <x@example.org>''
    ''Description: x'' >deb/DEBIAN/control && dpkg-deb -b deb "d 1.deb" >/dev/null && dpkg -i ''d 1.deb'' >/dev/null'
  args:
    name: tsplay-case
    state: absent
  watch: dpkg -s tsplay-case 2>&1 || true
  expect:
    change:
    - remove tsplay-case
  verify: '! dpkg -s tsplay-case 2>/dev/null'
  cleanup: dpkg -P tsplay-case >/dev/null 2>&1 || true
