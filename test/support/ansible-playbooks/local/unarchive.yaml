# The directories that get `mode`: the first one of each name, and `dest` if a name is stripped to nothing. The umask is 077.
- hosts: all
  gather_facts: false
  tasks:
    - shell: |
        cd {{ dir }} && mkdir -p s/top/deep new old/top stripped && echo a | tee s/a s/top/deep/b
        tar -C s -cf a.tar a top/deep/b
    - { unarchive: { src: "{{ dir }}/a.tar", dest: "{{ dir }}/{{ item }}", remote_src: true, mode: "0751" }, loop: [new, old] }
    - unarchive: { src: "{{ dir }}/a.tar", dest: "{{ dir }}/stripped", remote_src: true, mode: "0751", extra_opts: [--strip-components=1] }
    - { shell: "cd {{ dir }} && stat -c %a new new/top new/top/deep old/top stripped stripped/deep", register: modes }
    - assert: { that: "modes.stdout_lines == ['700', '751', '700', '751', '751', '751']", fail_msg: "{{ modes.stdout }}" }
