# `get_url` without a checksum. The server has `new`, which is one day old.
# Needs: curl, busybox
- hosts: all
  gather_facts: false
  tasks:
    - shell: |
        cd {{ dir }} && mkdir into bin && busybox --install -s bin
        echo old | tee stale stale-wget fresh fresh-wget into/list && touch -d '2 days ago' stale*
    - get_url: { url: "{{ url }}/list", dest: "{{ dir }}/{{ item }}", use_proxy: false }
      loop: [stale, stale, fresh, into, into]
      register: curl
    - get_url: { url: "{{ url }}/list", dest: "{{ dir }}/{{ item }}-wget", use_proxy: false }
      loop: [stale, fresh]
      environment: { PATH: "{{ dir }}/bin" }
      register: wget
    - { shell: "cd {{ dir }} && cat stale fresh into/list stale-wget fresh-wget", register: files }
    - assert:
        that:
          - files.stdout_lines == ['new', 'old', 'new', 'new', 'old']
          - (curl.results + wget.results) | map(attribute='changed') | list == [true, false, false, true, false, true, false]
          - curl.results | map(attribute='status_code') | list == [200, 304, 304, 200, 200]
