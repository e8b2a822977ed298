# `update_cache: true` updates lists of any age, unless `cache_valid_time` says otherwise.
- hosts: all
  gather_facts: false
  become: true
  tasks:
    - copy:
        dest: /usr/local/bin/publish
        mode: "0755"
        content: |
          #!/bin/sh -e
          sleep 1
          mkdir -p /srv/repo/p/DEBIAN; cd /srv/repo
          printf 'Package: demo-tool\nVersion: %s\nArchitecture: all\nMaintainer: none\nDescription: demo\n' $1 >p/DEBIAN/control
          dpkg-deb -b p $1.deb
          { cat p/DEBIAN/control; echo "Filename: ./$1.deb"; echo "Size: $(stat -c %s $1.deb)"; echo "SHA256: $(sha256sum <$1.deb | cut -c1-64)"; } >Packages
    - shell: rm -f /etc/apt/sources.list.d/* && echo 'deb [trusted=yes] copy:/srv/repo ./' >/etc/apt/sources.list
    - shell: publish 1 && apt-get update && apt-get install -y demo-tool && publish 2
    - { apt: { name: demo-tool, state: latest, update_cache: true, cache_valid_time: 3600 }, register: valid }
    - { apt: { name: demo-tool, state: latest }, register: without }
    - { apt: { name: demo-tool, state: latest, update_cache: true }, register: updated }
    - { apt: { name: demo-tool, state: latest, update_cache: true }, register: again }
    - command: publish 3
    - { package: { name: demo-tool, update_cache: true, use: apt }, register: present }
    - { shell: dpkg-query -W demo-tool && apt-cache policy demo-tool | grep Candidate, register: versions }
    - command: publish 4
    - { apt: { update_cache: true }, register: lists }
    - assert:
        that:
          - "[valid, without, updated, again, present, lists] | map(attribute='changed') | list == [false, false, true, false, false, true]"
          - versions.stdout.split() == ['demo-tool', '2', 'Candidate:', '3']
    - copy: { content: "deb-src file:/srv/a b c\n", dest: /etc/apt/sources.list.d/demo.list, mode: "0644" }
    - apt_repository: { repo: "deb file:/srv/a b c", filename: demo, mode: "0600", update_cache: false }
    - shell: test "$(stat -c %a /etc/apt/sources.list.d/demo.list)" = 600
    - apt: { name: demo-tool, state: absent, fail_on_autoremove: true }
