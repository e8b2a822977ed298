- name: installs a .deb file
  needs: systemd
  setup: 'mkdir -p deb/DEBIAN && printf ''%s\n'' ''Package: tsplay-case'' ''Version: 1.0'' ''Architecture: all'' ''Maintainer: x <x@example.org>''
    ''Description: x'' >deb/DEBIAN/control && dpkg-deb -b deb "d 1.deb" >/dev/null'
  args:
    deb: $DIR/d 1.deb
  watch: dpkg -s tsplay-case 2>&1 || true
  expect: {}
  verify: dpkg -s tsplay-case >/dev/null
  cleanup: dpkg -P tsplay-case >/dev/null 2>&1
- name: purges a package
  needs: systemd
  setup: 'mkdir -p deb/DEBIAN && printf ''%s\n'' ''Package: tsplay-case'' ''Version: 1.0'' ''Architecture: all'' ''Maintainer: x <x@example.org>''
    ''Description: x'' >deb/DEBIAN/control && dpkg-deb -b deb "d 1.deb" >/dev/null && dpkg -i ''d 1.deb'' >/dev/null'
  args:
    name: tsplay-case
    state: absent
    purge: true
  watch: dpkg -s tsplay-case 2>&1 || true
  expect: {}
  verify: '! dpkg -s tsplay-case 2>/dev/null'
  cleanup: dpkg -P tsplay-case >/dev/null 2>&1 || true
- name: changes nothing if the packages are installed
  needs: systemd
  args:
    name:
    - netbase
    - openssl
  expect:
    change: none
- name: fails for a missing .deb file
  needs: systemd
  args:
    deb: $DIR/none.deb
  expect:
    error: none.deb
- name: clean removes downloaded package files
  needs: systemd
  setup: touch /var/cache/apt/archives/tsplay-none_1.0_all.deb
  args:
    clean: true
  watch: ls /var/cache/apt/archives
  expect: {}
  verify: '! ls /var/cache/apt/archives/*.deb 2>/dev/null'
- name: autoclean removes obsolete package files
  needs: systemd
  setup: apt-get clean && touch /var/cache/apt/archives/tsplay-none_1.0_all.deb
  args:
    autoclean: true
  watch: ls /var/cache/apt/archives
  expect:
    change:
    - remove 1 fetched package files
  verify: '! ls /var/cache/apt/archives/*.deb 2>/dev/null'
- name: state fixed removes a package with broken dependencies
  needs: systemd
  setup: 'mkdir -p deb/DEBIAN && printf ''%s\n'' ''Package: tsplay-case'' ''Version: 1.0'' ''Architecture: all'' ''Maintainer: x <x@example.org>''
    ''Description: x'' ''Depends: tsplay-none'' >deb/DEBIAN/control && dpkg-deb -b deb d.deb >/dev/null && dpkg -i --force-depends d.deb >/dev/null 2>&1'
  args:
    state: fixed
  watch: dpkg -s tsplay-case 2>&1 || true
  expect:
    change:
    - remove tsplay-case
  verify: '! dpkg -s tsplay-case 2>/dev/null'
  cleanup: dpkg -P tsplay-case >/dev/null 2>&1 || true
