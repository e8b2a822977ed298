# Tasks that fail in Ansible, although JavaScript accepts them.
- hosts: all
  gather_facts: false
  tasks:
    - shell: cd {{ dir }} && mkdir s && touch s/a && ln -s s folder && ln -s s/a link && ln -s nowhere dangling && ln -s dangling chain && tar -C s -cf a.tar .
    - ignore_errors: true
      block:
        - { blockinfile: { path: "{{ dir }}/missing", state: absent }, register: block }
        - { ini_file: { path: "{{ dir }}/missing", section: s, state: absent, create: false }, register: ini }
        - { file: { path: "{{ dir }}/folder", state: directory, follow: false }, register: folder }
        - { file: { path: "{{ dir }}/link", state: file, follow: false }, register: link }
        - { file: { path: "{{ dir }}/new/", state: touch }, register: slash }
        - { file: { path: "{{ dir }}/dangling", src: nowhere, state: link }, register: dangling }
        - { file: { path: "{{ dir }}/chain", src: dangling, state: link }, register: chain }
        - { stat: { path: "{{ dir }}/s/a/" }, register: stated }
        - { unarchive: { src: "{{ dir }}/a.tar", dest: "{{ dir }}", remote_src: true, include: [a] }, register: member }
        - { cron: { name: a, cron_file: tsplay-none, special_time: daily, hour: "1", state: absent }, register: time }
    - assert: { that: "[block, ini, folder, link, slash, dangling, chain, stated, member, time] | reject('failed') | list == []" }
