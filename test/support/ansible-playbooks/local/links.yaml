# A trailing slash and times reach the target of a link, and `find` reads CRLF.
- hosts: all
  gather_facts: false
  tasks:
    - shell: cd {{ dir }} && mkdir real tree && printf 'a\r\n' >outside && ln -s real link && ln -s ../outside tree/link
    - file: { path: "{{ dir }}/link/", state: directory, follow: false, mode: "0751" }
    - { file: { path: "{{ dir }}/link/", state: absent }, register: removed, ignore_errors: true }
    - { file: { path: "{{ dir }}/tree", recurse: true, modification_time: "202001011200.00" }, loop: [1, 2], register: times }
    - command: ln -s nowhere {{ dir }}/dangling
    - { file: { path: "{{ dir }}/dangling", state: file, mode: "0600" }, register: dangling, ignore_errors: true }
    - { find: { paths: "{{ dir }}", contains: "^a$" }, register: found }
    - { shell: "cd {{ dir }} && stat -L -c %a link && date -r outside +%Y", register: state }
    - assert:
        that:
          - state.stdout_lines == ['751', '2020']
          - removed is failed and dangling is failed and times.results[1] is not changed and found.matched == 1
