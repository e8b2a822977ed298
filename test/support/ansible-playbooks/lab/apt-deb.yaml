# A package file and what it needs, and the form of the lists of sources.
- hosts: all
  gather_facts: false
  become: true
  tasks:
    - shell: |
        set -e; mkdir -p /srv/debs/p/DEBIAN; cd /srv/debs
        build() {
          printf 'Package: %s\nVersion: %s\nArchitecture: all\nMaintainer: none\nDescription: demo\n%b' "$@" >p/DEBIAN/control
          dpkg-deb -b p $1_$2.deb
          { cat p/DEBIAN/control; printf 'Filename: ./%s\nSize: %s\nSHA256: %.64s\n\n' $1_$2.deb $(stat -c %s $1_$2.deb) "$(sha256sum <$1_$2.deb)"; } >>Packages
        }
        build main 1 'Recommends: extra\n'; build main 2 'Depends: needed\nRecommends: extra\n'; build extra 1; build needed 1 'Depends: below\n'; build below 1
        rm -f /etc/apt/sources.list.d/*; echo 'deb [trusted=yes] copy:/srv/debs ./' >/etc/apt/sources.list; apt-get update; dpkg -i main_1.deb
        printf '#deb  file:/a b c\n\n# deb file:/a b c #why\n' >/etc/apt/sources.list.d/a.list
        printf '#note\n' >/etc/apt/sources.list.d/b.list
    - apt: { deb: /srv/debs/main_2.deb, install_recommends: true }
    - { apt: { deb: /srv/debs/main_1.deb }, register: older, ignore_errors: true }
    - { apt: { deb: /srv/debs/main_2.deb, state: latest }, register: latest, ignore_errors: true }
    - { apt: { name: no-such-package, only_upgrade: true }, register: unknown, ignore_errors: true }
    - apt_repository: { repo: "deb file:/a b c", update_cache: false }
    - { shell: apt-mark showmanual extra needed below; cd /etc/apt/sources.list.d; cat a.list b.list; rm a.list b.list, register: state }
    - assert:
        that:
          - "state.stdout_lines == ['extra', 'needed', 'deb file:/a b c', '', 'deb file:/a b c # why', '# note']"
          - older is failed and latest is failed and unknown is failed
