- name: a condition is evaluated per task on an import, and once on an include
  files:
    part.yaml: |
      - { name: flip, set_fact: { go: 2 } }
      - { name: rest, debug: { msg: rest } }
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: reset, set_fact: { go: 1 } }
        - { name: static, import_tasks: part.yaml, when: go == 1 }
        - { name: reset again, set_fact: { go: 1 } }
        - { name: dynamic, include_tasks: part.yaml, when: go == 1 }
        - { name: left out, include_tasks: part.yaml, when: go == 1 }

- name: a looped include runs once per item, in order on all hosts
  hosts: 2
  files:
    part.yaml: |
      - { name: "part {{ item }}", debug: { msg: "{{ item }} {{ inventory_hostname }}" } }
      - { name: "rest {{ item }}", debug: { msg: "{{ item }}" } }
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: bring them, include_tasks: part.yaml, loop: [1, 2, 3], when: item != 2 }

- name: the outer loop variable is visible in an inner loop
  files:
    part.yaml: |
      - { name: inner, debug: { msg: "{{ outer }}{{ item }}" }, loop: [1, 2] }
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: bring them, include_tasks: part.yaml, loop: [a, b], loop_control: { loop_var: outer } }

- name: an inner loop shadows the item of the include
  files:
    part.yaml: |
      - { name: inner, debug: { msg: "{{ item }}" }, loop: [1, 2] }
      - { name: after, debug: { msg: "{{ item }}" } }
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: bring them, include_tasks: part.yaml, loop: [a, b] }

- name: each host can include a different file
  hosts: 2
  files:
    h1.yaml: "- { name: of h1, debug: { msg: one } }\n"
    h2.yaml: "- { name: of h2, debug: { msg: two } }\n"
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: bring it, include_tasks: "{{ inventory_hostname }}.yaml" }
        - { name: after, debug: { msg: after } }

- name: a task fails in a nested include
  hosts: 2
  files:
    one.yaml: |
      - { name: one, debug: { msg: one } }
      - { name: deeper, include_tasks: two.yaml }
      - { name: one again, debug: { msg: one } }
    two.yaml: |
      - { name: two, fail: { msg: x }, when: inventory_hostname == 'h1' }
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: bring it, include_tasks: one.yaml }
        - { name: after, debug: { msg: after } }

- name: the vars of an include apply only inside it
  files:
    part.yaml: |
      - { name: part, debug: { msg: "{{ x }}" } }
  play: |
    - hosts: web
      gather_facts: false
      vars: { x: of the play }
      tasks:
        - { name: with, include_tasks: part.yaml, vars: { x: given } }
        - { name: without, include_tasks: part.yaml }
        - { name: static, import_tasks: part.yaml, vars: { x: handed down } }

- name: sections run in the order pre_tasks, roles, tasks, post_tasks
  files:
    roles/r/tasks/main.yaml: "- { name: role, debug: { msg: role } }\n"
  play: |
    - hosts: web
      gather_facts: false
      post_tasks: [{ name: post, debug: { msg: post } }]
      tasks: [{ name: task, debug: { msg: task } }]
      roles: [r]
      pre_tasks: [{ name: pre, debug: { msg: pre } }]

- name: a role runs once per play unless its parameters differ
  files:
    roles/r/tasks/main.yaml: "- { name: r, debug: { msg: \"{{ x }}\" } }\n"
    roles/r/defaults/main.yaml: "x: none\n"
    roles/s/tasks/main.yaml: "- { name: s, debug: { msg: s } }\n"
    roles/s/meta/main.yaml: "dependencies: [r]\n"
    roles/t/tasks/main.yaml: "- { name: t, debug: { msg: t } }\n"
    roles/t/meta/main.yaml: "allow_duplicates: true\ndependencies: [{ role: r, x: for t }]\n"
  play: |
    - hosts: web
      gather_facts: false
      roles: [r, r, { role: r, x: 1 }, s, t, t]
    - hosts: web
      gather_facts: false
      roles: [r]

- name: include_role and import_role rerun a role
  files:
    roles/r/tasks/main.yaml: "- { name: r, debug: { msg: r } }\n"
    roles/r/tasks/other.yaml: "- { name: other, debug: { msg: other } }\n"
  play: |
    - hosts: web
      gather_facts: false
      roles: [r]
      tasks:
        - import_role: { name: r }
        - include_role: { name: r }
        - include_role: { name: r, tasks_from: other }
        - { include_role: { name: r }, loop: [1, 2] }

- name: imported and public roles expose their variables, and included roles do not
  files:
    roles/fixed/tasks/main.yaml: "- { name: fixed, debug: { msg: \"{{ d1 }} {{ v1 }}\" } }\n"
    roles/fixed/defaults/main.yaml: "d1: default\n"
    roles/fixed/vars/main.yaml: "v1: var\n"
    roles/free/tasks/main.yaml: "- { name: free, debug: { msg: \"{{ d2 }} {{ v2 }}\" } }\n"
    roles/free/defaults/main.yaml: "d2: default\n"
    roles/free/vars/main.yaml: "v2: var\n"
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: before, debug: { msg: "{{ d1 }} {{ v1 }}" } }
        - import_role: { name: fixed }
        - include_role: { name: free }
        - { name: hidden, debug: { msg: "{{ d2 | default('-') <=> vars.d2 ?? '-' }} {{ v2 | default('-') <=> vars.v2 ?? '-' }}" } }
        - include_role: { name: free, public: true }
        - { name: shown, debug: { msg: "{{ d2 }} {{ v2 }}" } }

- name: an empty file and a role without tasks can be included
  files:
    nothing.yaml: "[]\n"
    roles/r/defaults/main.yaml: "x: 1\n"
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: nothing, include_tasks: nothing.yaml }
        - { name: a role, include_role: { name: r } }
        - { name: after, debug: { msg: after } }

- name: a role skipped at its first use runs at its next use
  hosts: 2
  files:
    roles/r/tasks/main.yaml: "- { name: r, debug: { msg: r } }\n"
    roles/s/tasks/main.yaml: "- { name: s, debug: { msg: s } }\n"
    roles/s/meta/main.yaml: "dependencies: [r]\n"
  play: |
    - hosts: web
      gather_facts: false
      roles:
        - { role: s, when: inventory_hostname == 'h1' }
        - r
        - s
        - { role: r, when: "true" }

- name: a role whose tasks were all skipped does not count as run
  files:
    roles/r/tasks/main.yaml: |
      - { name: maybe, debug: { msg: maybe }, when: x }
      - { name: skipped, debug: { msg: skipped }, when: false }
    roles/q/tasks/main.yaml: "- { name: some, debug: { msg: some } }\n- { name: none, debug: { msg: none }, when: false }\n"
  play: |
    - hosts: web
      gather_facts: false
      vars: { x: false }
      roles: [r, r, q, q]

- name: a role skipped by tags at its first use runs at its next use
  args: [--tags, late]
  files:
    roles/r/tasks/main.yaml: "- { name: r, debug: { msg: r } }\n"
    roles/s/tasks/main.yaml: "- { name: s, debug: { msg: s } }\n"
    roles/s/meta/main.yaml: "dependencies: [r]\n"
  play: |
    - hosts: web
      gather_facts: false
      roles: [r, { role: s, tags: late }]

- name: an included role does not rerun a dependency that has already run
  files:
    roles/r/tasks/main.yaml: "- { name: r, debug: { msg: r } }\n"
    roles/s/tasks/main.yaml: "- { name: s, debug: { msg: s } }\n"
    roles/s/meta/main.yaml: "dependencies: [r]\n"
  play: |
    - hosts: web
      gather_facts: false
      roles: [r]
      tasks:
        - include_role: { name: s }
        - import_role: { name: s }

- name: a role runs once per play on each host of each batch
  hosts: 2
  files:
    roles/r/tasks/main.yaml: "- { name: r, debug: { msg: r } }\n"
  play: |
    - hosts: web
      gather_facts: false
      serial: 1
      roles: [r, r]

- name: include_role supports allow_duplicates false
  files:
    roles/r/tasks/main.yaml: "- { name: r, debug: { msg: \"{{ x | default('-') <=> vars.x ?? '-' }}\" } }\n"
    roles/r/tasks/other.yaml: "- { name: other, debug: { msg: other } }\n"
  play: |
    - hosts: web
      gather_facts: false
      roles: [r]
      tasks:
        - include_role: { name: r, allow_duplicates: false }
        - include_role: { name: r, allow_duplicates: false }
        - include_role: { name: r, tasks_from: other, allow_duplicates: false }
        - { include_role: { name: r, allow_duplicates: false }, vars: { x: 1 } }
        - include_role: { name: r }

- name: a role that failed and was rescued does not count as run
  files:
    roles/r/tasks/main.yaml: |
      - { name: r, debug: { msg: r } }
      - { name: breaks, fail: { msg: x }, when: mended == false }
    roles/s/tasks/main.yaml: "- { name: s, debug: { msg: s } }\n"
    roles/s/meta/main.yaml: "dependencies: [r]\n"
  play: |
    - hosts: web
      gather_facts: false
      vars: { mended: false }
      tasks:
        - block:
            - import_role: { name: s }
          rescue:
            - { name: mend, set_fact: { mended: true } }
        - import_role: { name: s }
        - import_role: { name: s }

- name: import and role names can use variables from -e, vars, vars_files and the import
  args: [-e, "first=one second=two"]
  files:
    one/part.yaml: |
      - { name: part, debug: { msg: part } }
    roles/two/tasks/main.yaml: |
      - { name: within, import_tasks: "{{ role_name }}-{{ ending }}.yaml" }
    roles/two/tasks/two-x.yaml: |
      - { name: role, debug: { msg: role } }
    vars/v.yaml: |
      ending: x
    more.yaml: |
      - { hosts: web, gather_facts: false, tasks: [{ name: more, debug: { msg: more } }] }
  play: |
    - hosts: web
      gather_facts: false
      vars: { folder: "{{ first }}" }
      vars_files: [v.yaml]
      roles: ["{{ second }}"]
      tasks:
        - { name: tasks, import_tasks: "{{ folder }}/{{ file }}.yaml", vars: { file: part } }
        - { name: as role, import_role: { name: "{{ second }}" } }
    - import_playbook: "{{ which }}.yaml"
      vars: { which: more }
