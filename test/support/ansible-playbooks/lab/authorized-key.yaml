# `manage_dir` gives an existing directory to the user.
- hosts: all
  gather_facts: false
  become: true
  tasks:
    - shell: useradd -m keyed && mkdir -m 755 /home/keyed/.ssh /srv/keys && ssh-keygen -q -t ed25519 -N '' -f /root/demo && cat /root/demo.pub
      register: key
    - ansible.posix.authorized_key: { user: keyed, key: "{{ key.stdout }}" }
    - ansible.posix.authorized_key: { user: keyed, key: "{{ key.stdout }}", path: /srv/keys/keyed, manage_dir: false }
    - { command: "stat -c '%U %a' /home/keyed/.ssh /srv/keys /srv/keys/keyed", register: owners }
    - assert: { that: "owners.stdout_lines == ['keyed 700', 'root 755', 'keyed 600']" }
