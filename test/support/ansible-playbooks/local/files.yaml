# Differences that generated tasks have shown. The umask is 077.
# Needs: curl
- hosts: all
  gather_facts: false
  tasks:
    - shell: |
        cd {{ dir }} && mkdir -p tree/sub walk shared packed out into
        echo a | tee plain outside tree/run tree/sub/b packed/a section && chmod 750 tree/run packed/a && chmod 751 packed
        printf '[s]\nk = 1\n' | tee real.ini kept.ini && ln -s real.ini link.ini && ln -s ../outside walk/link && chmod 2750 shared
        tar -C packed -cf packed.tar .
    - file: { path: "{{ dir }}/plain/", state: absent }
    - file: { path: "{{ dir }}/walk", recurse: true, mode: "0755" }
    - file: { path: "{{ dir }}/shared", mode: "u=rwX,go=rX" }
    - { copy: { dest: "{{ dir }}/json", content: { a: [1, é] }, mode: "2644" }, register: json }
    - copy: { src: "{{ dir }}/tree/", dest: "{{ dir }}/copied", remote_src: true, mode: "0711" }
    - replace: { path: "{{ dir }}/section", after: nothing, regexp: ^, replace: x }
    - ini_file: { path: "{{ dir }}/link.ini", section: s, option: k, value: "2" }
    - ini_file: { path: "{{ dir }}/kept.ini", section: s, option: k, state: absent, exclusive: false }
    - blockinfile: { path: "{{ dir }}/empty", create: true, block: "" }
    - unarchive: { src: "{{ dir }}/packed.tar", dest: "{{ dir }}/out", remote_src: true }
    - get_url: { url: "{{ url }}/moved", dest: "{{ dir }}/into", use_proxy: false }
    - get_url: { url: "{{ url }}/named", dest: "{{ dir }}/into", use_proxy: false }
    - { uri: { url: "{{ url }}/list", method: POST, use_proxy: false }, register: post }
    - { command: { cmd: "false", creates: "{{ dir }}/plain" }, register: guarded }
    - { find: { paths: "{{ dir }}/tree", file_type: directory, contains: nothing }, register: found }
    - { shell: "cd {{ dir }} && stat -c %a outside shared copied copied/run out empty", register: modes }
    - { shell: "cd {{ dir }} && cat plain section real.ini kept.ini json && echo && ls into", register: texts }
    - { command: id -u, register: uid }
    - assert:
        that:
          # tar applies the umask, except for root.
          - modes.stdout_lines == ['755', '755', '711', '750', '751' if uid.stdout == '0' else '700', '600']
          - texts.stdout_lines[:6] == ['a', 'a', '[s]', 'k = 1', '[s]', 'k = 1']
          - texts.stdout_lines[6:] == [{'a':[1, 'é']} | to_json, 'given.txt', 'list']
          - json.mode == '02644' and post is not changed and found.matched == 1
          - guarded.stdout == 'skipped, since ' ~ dir ~ '/plain exists'
