# The editing modules end lines and tidy files as Ansible does.
- hosts: all
  gather_facts: false
  vars:
    key: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI{{ 'A' * 43 }}"
    files:
      added: ["a\r\nb\r\n", "a\r\nb\r\nc\n"]
      replaced: ["a\r\nb\r\n", "c\nb\r\n"]
      equal: ["c\r\nb\r\n", "c\nb\r\n"]
      unended: ["a\nc", "a\nc\n"]
      block: ["a\r\nB\r\nx\r\nE\r\n", "a\r\nB\r\nx\r\nE\r\n\nB\nx\nE\n"]
      no-block: ["a", "a\n\n"]
      ini: ["[s]\r\nk = 1\r\n", "[s]\nk = 2\n"]
      ini-equal: ["[s]\r\nk = 2\r\n", "[s]\r\nk = 2\r\n"]
      ini-unended: ["[s]\nk = 2", "[s]\nk = 2\n"]
      ini-empty: ["[s]\nk = \n", "[s]\nk\n"]
      sysctl: [" b.c = 1\r\nb.c=1\n# x \n", "b.c=1\n# x\nvm.swappiness=1\n"]
      sysctl-twice: ["vm.swappiness = 2\nvm.swappiness = 1\n", "vm.swappiness = 2\nvm.swappiness = 1\n"]
      fstab: ["# x\r\na /m tmpfs defaults\nb /m tmpfs ro 0 0", "# x\na /m tmpfs defaults 0 0\na /m tmpfs defaults 0 0\n"]
      keys: ["# x\n\n{{ key }}\n# x\n", "\n{{ key }} \n# x\n{{ key }}B b\n"]
  tasks:
    - { copy: { dest: "{{ dir }}/{{ item }}", content: "{{ files[item][0] }}" }, loop: "{{ files | list }}" }
    - { lineinfile: { path: "{{ dir }}/{{ item }}", line: c }, loop: [added, equal, unended] }
    - lineinfile: { path: "{{ dir }}/replaced", regexp: ^a, line: c }
    - blockinfile: { path: "{{ dir }}/block", block: x, marker: "{mark}", marker_begin: B, marker_end: E, prepend_newline: true }
    - blockinfile: { path: "{{ dir }}/no-block", block: "", prepend_newline: true }
    - { ini_file: { path: "{{ dir }}/{{ item }}", section: s, option: k, value: "2" }, loop: [ini, ini-equal, ini-unended] }
    - ini_file: { path: "{{ dir }}/ini-empty", section: s, option: k, value: "", allow_no_value: true }
    - { sysctl: { sysctl_file: "{{ dir }}/{{ item }}", name: vm.swappiness, value: "1", reload: false }, loop: [sysctl, sysctl-twice] }
    - mount: { fstab: "{{ dir }}/fstab", path: /m, src: a, fstype: tmpfs, state: present }
    - { command: id -un, register: me }
    - authorized_key: { user: "{{ me.stdout }}", path: "{{ dir }}/keys", manage_dir: false, key: "{{ key }}B b" }
    - { slurp: { src: "{{ dir }}/{{ item }}" }, loop: "{{ files | list }}", register: read }
    - assert: { that: "item.content | b64decode == files[item.item][1]", fail_msg: "{{ item.content | b64decode }}" }
      loop: "{{ read.results }}"
