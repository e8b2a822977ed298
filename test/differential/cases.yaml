# Regression cases: small projects that must behave the same in tsplay and ansible-core 2.19. The default hosts are a, b and c.
an include loop goes host by host:
  files:
    site.yml:
      - hosts: all
        gather_facts: false
        tasks:
          - { name: roll, include_tasks: t.yml, loop: "{{ ansible_play_hosts }}", when: inventory_hostname == item }
          - { name: change, debug: { msg: x }, changed_when: true, notify: again }
        handlers:
          - { name: again, include_tasks: t.yml, loop: [c, b, a], when: inventory_hostname != item and item != 'c' }
    t.yml: [{ name: stop, debug: { msg: "{{ item }}" } }, { name: start, debug: { msg: "{{ item }}" } }]

hostvars lacks the variables of the play, and can be a value:
  files:
    inventory/hosts.yml: { all: { hosts: { a: { port: 1 }, b: { port: 2, broken: "{{ nothing }}" }, c: {} } } }
    site.yml:
      - hosts: a
        gather_facts: false
        vars: { port: 9, nodes: "{{ groups.all | map('extract', hostvars) | list }}" }
        tasks:
          - { name: ports, debug: { msg: "{{ hostvars.b.port }} {{ hostvars.c.port | default('none') }}" } }
          - { name: names, debug: { msg: "{{ nodes | map(attribute='inventory_hostname') | join(',') }}" } }
          - { name: lists, debug: { msg: "{{ hostvars.b.ansible_play_hosts is defined }}" } }

the hosts of a play after end_host, with an order:
  files:
    site.yml:
      - hosts: all
        gather_facts: false
        order: reverse_sorted
        tasks:
          - { meta: end_host, when: inventory_hostname == 'b' }
          - { name: hosts, debug: { msg: ["{{ ansible_play_hosts }}", "{{ ansible_play_batch }}"] } }

the first host decides whether the play ends:
  files:
    site.yml:
      - hosts: all
        gather_facts: false
        tasks: [{ meta: end_play, when: inventory_hostname == 'c' }, { name: after, debug: { msg: x } }]

handlers see the parameters of their role:
  files:
    roles/r/tasks/main.yml: [{ name: change, debug: { msg: x }, changed_when: true, notify: "restart {{ unit }}" }]
    roles/r/handlers/main.yml: [{ name: "restart {{ unit }}", debug: { msg: "{{ unit }}" } }]
    site.yml:
      - { hosts: a, gather_facts: false, roles: [{ role: r, unit: web }, { role: r, vars: { unit: db } }] }

handlers of an included role come last, and only once it is included:
  files:
    roles/r/tasks/main.yml: [{ name: in role, debug: { msg: x } }]
    roles/r/handlers/main.yml: [{ name: of role, debug: { msg: "{{ item }}" }, listen: topic }]
    site.yml:
      - hosts: a
        gather_facts: false
        tasks:
          - { name: first, debug: { msg: x }, changed_when: true, notify: topic }
          - { meta: flush_handlers }
          - { name: second, debug: { msg: x }, changed_when: true, notify: topic }
          - { name: use, include_role: { name: r }, loop: [1, 2] }
        handlers: [{ name: of play, debug: { msg: x }, listen: topic }]

a flush inside a loop does not pass the item to handlers:
  files:
    t.yml: [{ name: change, debug: { msg: x }, changed_when: true, notify: h }, { meta: flush_handlers }]
    site.yml:
      - hosts: a
        gather_facts: false
        tasks: [{ name: loop, include_tasks: t.yml, loop: [1] }]
        handlers: [{ name: h, debug: { msg: "{{ item | default('-') }}" } }]

the variables of entries, parents and dependencies:
  files:
    ansible.cfg: "[defaults]\nprivate_role_vars = true\n"
    roles/inner/tasks/main.yml:
      - { name: inner, debug: { msg: ["{{ x }}", "{{ y }}", "{{ z }}", "{{ ansible_parent_role_names is defined }}"] } }
    roles/outer/meta/main.yml: { dependencies: [inner] }
    roles/outer/defaults/main.yml: { z: default }
    site.yml:
      - hosts: a
        gather_facts: false
        pre_tasks: [{ name: set, set_fact: { x: fact, y: fact } }]
        roles: [{ role: outer, vars: { x: vars }, y: parameter }]
        tasks: [{ name: after, debug: { msg: "{{ z is defined }}" } }]

a public role holds for all hosts, from its include on:
  files:
    roles/r/defaults/main.yml: { x: default }
    roles/r/tasks/main.yml: [{ name: in role, debug: { msg: "{{ x }}" } }]
    t.yml: [{ name: import, import_role: { name: r } }]
    site.yml:
      - hosts: all
        gather_facts: false
        tasks:
          - { name: before, debug: { msg: "{{ x is defined }}" } }
          - { name: use, include_tasks: t.yml, when: inventory_hostname == 'b' }
          - { name: after, debug: { msg: "{{ x is defined }}" } }

the vars of a block win over those of an import:
  files:
    t.yml: [{ block: [{ name: show, debug: { msg: "{{ x }}" } }], vars: { x: block } }]
    site.yml: [{ hosts: a, gather_facts: false, tasks: [{ import_tasks: t.yml, vars: { x: import } }] }]
