# New files follow the umask, which is 077 here.
- hosts: all
  gather_facts: false
  tasks:
    - copy: { dest: "{{ dir }}/copy", content: secret }
    - copy: { dest: "{{ dir }}/into/", src: templates/plain.j2 }
    - copy: { dest: "{{ dir }}/tree", src: templates/ }
    - template: { dest: "{{ dir }}/template", src: plain.j2 }
    - lineinfile: { path: "{{ dir }}/parent/line", line: secret, create: true }
    - blockinfile: { path: "{{ dir }}/block", block: secret, create: true }
    - community.general.ini_file: { path: "{{ dir }}/ini", section: a, option: b, value: c }
    - assemble: { src: "{{ dir }}/into", dest: "{{ dir }}/assembled" }
    - get_url: { url: "{{ url }}/list", dest: "{{ dir }}/download", use_proxy: false }
    - file: { path: "{{ dir }}/touch", state: touch }
    - file: { path: "{{ dir }}/folder/inner", state: directory }
    - copy: { dest: "{{ dir }}/symbolic", content: x, mode: g+r }
    - copy: { dest: "{{ dir }}/given", content: x, mode: "0644" }
    - file: { path: "{{ dir }}/given", mode: +x }
    - { shell: "cd {{ dir }} && find * ! -perm 600 ! -perm 700 -exec stat -c '%n %a' {} +", register: others }
    - assert: { that: "others.stdout_lines == ['given 744', 'symbolic 640']", fail_msg: "{{ others.stdout }}" }
