# Differences that generated tasks have shown, and facts after a change.
- hosts: all
  become: true
  vars:
    key: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI{{ 'A' * 43 }}"
  tasks:
    - shell: |
        mkdir -p /srv/s/tmp /srv/s/gone /srv/s/out /etc/ansible/facts.d && cd /srv/s
        mount -t tmpfs tmpfs tmp && printf 'tmpfs /srv/s/gone tmpfs defaults 0 0\ntmpfs /srv/s/slash/ tmpfs defaults 0 0\n' > fstab
        echo 'net.ipv4.conf.lo.arp_ignore = 1' > sysctl.conf
        useradd -m -c Old twin && echo 'no-pty {{ key }} old' > keys
        echo a | tee target a && chmod 755 a && tar -cf a.tar a && cp a out && chmod 600 out/a
        echo '{"a": 1}' > /etc/ansible/facts.d/twin.fact
        printf '[Service]\nExecStart=/bin/sleep 999\n' > /etc/systemd/system/twin.service && systemctl start twin
        echo Nice=1 >> /etc/systemd/system/twin.service
    - mount: { path: "/srv/s/{{ item }}", state: absent, fstab: /srv/s/fstab }
      loop: [tmp, gone]
    - mount: { path: /srv/s/slash/, src: tmpfs, fstype: tmpfs, state: present, fstab: /srv/s/fstab }
    - sysctl: { name: net.ipv4.conf.lo.arp_accept, value: "yes", sysctl_file: /srv/s/sysctl.conf }
    - user: { name: twin, comment: "", password: $6$a$b }
    - user: { name: twin, password: "" }
    - authorized_key: { user: twin, key: "{{ key }} new", path: /srv/s/keys, manage_dir: false }
    - known_hosts: { path: /srv/s/known, name: a, key: "a {{ key }}" }
    - file: { path: /srv/s/link, src: target, state: link, owner: twin }
    - file: { path: /srv/s/link, state: touch, group: adm }
    - unarchive: { src: /srv/s/a.tar, dest: /srv/s/out, remote_src: true }
    - { systemd: { name: ssh, daemon_reload: true }, register: reload }
    - shell: |
        cd /srv/s && ls -d tmp gone; grep -c /srv/s/tmp /proc/mounts; cat fstab keys
        sysctl -n net.ipv4.conf.lo.arp_ignore net.ipv4.conf.lo.arp_accept
        getent passwd twin | cut -d: -f1,5; getent shadow twin | cut -d: -f1,2
        stat -c %U:%G link target; stat -c %a known out/a; systemctl show -p Nice twin
      register: state
    - assert:
        that:
          - state.stdout_lines[:4] == ['tmp', '1', 'tmpfs /srv/s/slash/ tmpfs defaults 0 0', key ~ ' new']
          - state.stdout_lines[4:] == ['1', '1', 'twin:', 'twin:', 'root:root', 'twin:adm', '644', '755', 'Nice=1']
          - reload is not changed
    - shell: |
        mkdir /srv/s/full && touch /srv/s/full/a && echo 'tmpfs /srv/s/full tmpfs defaults 0 0' > /srv/s/fstab
        printf '[Service]\nExecStart=/bin/true\n[Install]\nWantedBy=multi-user.target\n' > /lib/systemd/system/hidden.service && systemctl enable hidden
    - ignore_errors: true
      block:
        - { mount: { path: /srv/s/full, state: absent, fstab: /srv/s/fstab }, register: full }
        - { mount: { path: /srv/s/tmp, src: other, fstype: tmpfs, state: ephemeral }, register: taken }
        - { service: { name: no-such-unit, state: stopped }, register: stopped }
        - { systemd: { name: no-such-unit, enabled: false }, register: disabled }
        - { systemd: { name: hidden, enabled: true, masked: true }, register: masked }
    - { sysctl: { name: net.none, value: "1", sysctl_file: /srv/s/sysctl.conf, ignoreerrors: true }, loop: [1, 2], register: ignored }
    - assert:
        that:
          - "[full, taken, stopped, disabled, masked] | reject('failed') | list == []"
          - "'Could not find the requested service' in stopped.msg"
          - ignored.results[1] is changed

- hosts: all
  tasks:
    - assert: { that: ansible_local.twin.a == 1 }
