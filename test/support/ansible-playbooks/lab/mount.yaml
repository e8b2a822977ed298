# A mount point behind a symbolic link, and swap entries.
- hosts: all
  gather_facts: false
  become: true
  tasks:
    - shell: mkdir -p /srv/disk && ln -sfn disk /srv/link
    - ansible.posix.mount: &mount { path: /srv/link/data, src: tmpfs, fstype: tmpfs, state: mounted }
    - command: touch /srv/link/data/precious
    - { ansible.posix.mount: *mount, register: again }
    - { shell: "grep -c /srv/disk/data /proc/mounts; ls /srv/link/data", register: mounted }
    - ansible.posix.mount: { path: /srv/link/data, state: unmounted }
    - { shell: "grep -c /srv/disk/data /proc/mounts || true", register: unmounted }
    - assert: { that: [again is not changed, "mounted.stdout_lines == ['1', 'precious']", "unmounted.stdout == '0'"] }

    - copy: { dest: /srv/fstab, content: "/dev/vda1 / ext4 defaults 0 1\n/dev/vda2 none swap sw 0 0\n/swap.img swap swap defaults 0 0\n" }
    - { ansible.posix.mount: { name: "{{ item }}", fstype: swap, state: absent, fstab: /srv/fstab }, loop: [swap, none] }
    - ansible.posix.mount: { name: none, src: "{{ item }}", fstype: swap, opts: sw, state: present, fstab: /srv/fstab }
      loop: [/swap-a, /swap-b, /swap-c]
    - ansible.posix.mount: { name: none, src: /swap-c, state: absent, fstab: /srv/fstab }
    - { command: cat /srv/fstab, register: fstab }
    - assert:
        that: fstab.stdout_lines == ['/dev/vda1 / ext4 defaults 0 1', '/swap-a none swap sw 0 0', '/swap-b none swap sw 0 0']
