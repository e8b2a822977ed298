# New files follow the umask, which is 077 here.
# Needs: curl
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
    - file: { path: "{{ dir }}/limits.d", state: directory }
    - copy: { dest: "{{ dir }}/symbolic", content: x, mode: g+r }
    - copy: { dest: "{{ dir }}/given", content: x, mode: "0644" }
    - file: { path: "{{ dir }}/given", mode: +x }
    - script: templates/touch.sh {{ dir }}/scripted
    - yum_repository: { name: a, description: a, baseurl: "file:///a", reposdir: "{{ dir }}" }
    - { slurp: { src: "{{ dir }}/a.repo" }, register: repo, failed_when: "not (repo.content | b64decode).endswith('\\n\\n')" }
    - { fetch: { src: /etc/passwd, dest: "{{ dir }}/{{ item }}", flat: true }, loop: [fetched, symbolic] }
    - pam_limits: { dest: "{{ dir }}/limits.d/new.conf", domain: a, limit_type: soft, limit_item: nofile, value: "9" }
    - { shell: "cd {{ dir }} && find * ! -perm 600 ! -perm 700 -exec stat -c '%n %a' {} +", register: others }
    - assert: { that: "others.stdout_lines == ['given 744', 'symbolic 640']", fail_msg: "{{ others.stdout }}" }
