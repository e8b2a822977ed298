# The results of a failed loop, and of variables that are merged.
- hosts: all
  gather_facts: false
  vars: { ports: { web: 80 } }
  tasks:
    - block: [{ fail: { msg: "{{ item }}" }, loop: [first] }]
      rescue:
        - assert: { that: ["ansible_failed_result.msg == 'One or more items failed'", "ansible_failed_result.results[0].msg == 'first'"] }
    - copy: { content: "ports: { ssh: 22 }", dest: "{{ dir }}/more.yaml" }
    - { include_vars: { file: "{{ dir }}/more.yaml", hash_behaviour: merge }, register: loaded }
    - assert: { that: "loaded.ansible_facts.ports == {'web': 80, 'ssh': 22}" }
