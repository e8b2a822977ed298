- name: each precedence level overrides the lower ones
  hosts: 2
  args: [-e, "top=extra"]
  files:
    inventory.yaml: |
      all:
        children:
          web:
            vars: { ansible_connection: local, a: inventory group, b: inventory group, c: inventory group }
            hosts:
              h1: { d: inventory host, e: inventory host }
              h2: {}
    group_vars/all.yaml: "b: group_vars all\nc: group_vars all\nd: group_vars all\n"
    group_vars/web.yaml: "c: group_vars web\nd: group_vars web\ne: group_vars web\n"
    host_vars/h1.yaml: "e: host_vars\nf: host_vars\n"
    file.yaml: "g: vars_files\nh: vars_files\n"
    roles/r/defaults/main.yaml: "a: default\nz: default\n"
    roles/r/vars/main.yaml: "h: role vars\ni: role vars\nj: role vars\n"
    roles/r/tasks/main.yaml: |
      - name: in the role
        debug: { msg: "{{ a }}, {{ z }}, {{ h }}, {{ i }}, {{ j }}, {{ p }}, {{ top }}" }
      - set_fact: { p: set_fact }
      - name: a parameter beats a fact
        debug: { msg: "{{ p }}" }
    more.yaml: "k: include_vars\nl: include_vars\nm: include_vars\n"
  play: |
    - hosts: h1
      gather_facts: false
      vars: { f: play, g: play, h: play, i: play, top: play, k: play, m: play, p: play }
      vars_files: [file.yaml]
      roles: [{ role: r, p: parameter }]
      tasks:
        - name: inventory
          debug: { msg: "{{ a }}, {{ b }}, {{ c }}, {{ d }}, {{ e }}" }
        - name: play
          debug: { msg: "{{ f }}, {{ g }}, {{ h }}, {{ i }}" }
        - vars: { i: block, j: block, k: block }
          block:
            - name: block and task
              debug: { msg: "{{ h }}, {{ i }}, {{ j }}" }
              vars: { j: task }
            - include_vars: more.yaml
            - name: include_vars
              debug: { msg: "{{ k }}, {{ l }}" }
              vars: { l: task }
            - set_fact: { l: set_fact, m: set_fact, top: set_fact }
            - name: set_fact
              debug: { msg: "{{ k }}, {{ l }}, {{ m }}, {{ top }}" }
              vars: { l: task, top: task }

- name: group variables are ranked by depth, then priority, then name
  files:
    inventory.yaml: |
      all:
        vars: { ansible_connection: local, a: all, b: all, c: all }
        children:
          parent:
            vars: { a: parent, ansible_group_priority: 100 }
            children: { child: { hosts: { h1: } , vars: { a: child } } }
          one: { hosts: { h1: }, vars: { b: one, c: one, ansible_group_priority: 10 } }
          two: { hosts: { h1: }, vars: { b: two, d: two } }
          web: { hosts: { h1: }, vars: { d: web } }
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: told, debug: { msg: "{{ a }} {{ b }} {{ c }} {{ d }}" } }

- name: a delegated task uses the variables of the original host and registers there
  hosts: 2
  files:
    host_vars/h1.yaml: "colour: red\n"
    host_vars/h2.yaml: "colour: blue\n"
  play: |
    - hosts: h1
      gather_facts: false
      tasks:
        - { name: there, command: "echo {{ inventory_hostname }} {{ colour }} {{ hostvars.h2.colour }}", delegate_to: h2, register: said }
        - { name: told, debug: { msg: "{{ said.stdout }}" } }
        - { name: mine, set_fact: { mine: 1 }, delegate_to: h2 }
        - { name: its, set_fact: { its: 1 }, delegate_to: h2, delegate_facts: true }
        - { name: where, debug: { msg: "{{ mine }} {{ its | default('-') <=> vars.its ?? '-' }} {{ hostvars.h2.mine | default('-') <=> hostvars.h2.mine ?? '-' }} {{ hostvars.h2.its }}" } }

- name: run_once can be combined with delegate_to
  hosts: 3
  play: |
    - hosts: h1,h2
      gather_facts: false
      tasks:
        - { name: once, command: "echo {{ inventory_hostname }}", delegate_to: h3, run_once: true, register: said }
        - { name: told, debug: { msg: "{{ said.stdout }}" } }

- name: an unreachable delegate makes the original host unreachable
  hosts: 3
  files:
    host_vars/h3.yaml: "{ ansible_connection: ssh, ansible_host: 127.0.0.1, ansible_port: 1 }"
  play: |
    - hosts: h1,h2
      gather_facts: false
      tasks:
        - { name: there, command: "true", delegate_to: h3, when: inventory_hostname == 'h1' }
        - { name: after, debug: { msg: after } }

- name: set_fact and register outlive their play, vars do not
  hosts: 2
  play: |
    - hosts: web
      gather_facts: false
      vars: { x: play }
      tasks:
        - { name: fact, set_fact: { kept: "{{ inventory_hostname }}" } }
        - { name: run, command: "echo {{ inventory_hostname }}", register: said }
    - hosts: h1
      gather_facts: false
      tasks:
        - { name: told, debug: { msg: "{{ kept }} {{ said.stdout }} {{ hostvars.h2.kept }} {{ hostvars.h2.said.stdout }} {{ x | default('-') <=> vars.x ?? '-' }}" } }

- name: variables are evaluated where they are used
  hosts: 2
  play: |
    - hosts: web
      gather_facts: false
      vars: { greeting: "{{ word }} {{ inventory_hostname }}", word: hello }
      tasks:
        - { name: one, debug: { msg: "{{ greeting }}" } }
        - { name: two, debug: { msg: "{{ greeting }}" }, vars: { word: bye } }
        - { name: three, set_fact: { word: again } }
        - { name: four, debug: { msg: "{{ greeting }}" } }

- name: environment is merged from play, block and task
  play: |
    - hosts: web
      gather_facts: false
      environment: { A: play, B: play }
      tasks:
        - environment: { B: block, C: block }
          block:
            - { name: run, command: sh -c 'echo $A $B $C', environment: { C: task }, register: said }
            - { name: told, debug: { msg: "{{ said.stdout }}" } }

- name: key=value in -e gives strings, and JSON keeps its types
  args: [-e, "n=1 t=false", -e, '{"m": 1, "f": false}']
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: told, debug: { msg: "{{ n + n }} {{ t }} {{ m + m }} {{ f | to_json <=> f }}" } }

- name: omit removes an argument
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - name: there
          command: pwd
          args: { chdir: "{{ item.dir | default(omit) <=> item.dir ?? omit }}" }
          loop: [{ dir: / }, {}]
          register: said
        - { name: told, debug: { msg: "{{ said.results[0].stdout }}" } }

- name: mappings and lists are replaced, not merged
  files:
    group_vars/web.yaml: "o: { a: 1, b: 2 }\nl: [1, 2]\n"
    host_vars/h1.yaml: "o: { b: 3 }\nl: [3]\n"
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: told, debug: { msg: "{{ o.a | default('-') <=> o.a ?? '-' }} {{ o.b }} {{ l | length <=> l.length }}" } }

- name: a role entry can set vars
  files:
    roles/r/tasks/main.yaml: "- { name: r, debug: { msg: \"{{ x }}\" } }\n"
    roles/r/defaults/main.yaml: "x: none\n"
  play: |
    - hosts: web
      gather_facts: false
      roles: [r, { role: r, vars: { x: 2 } }]
      tasks: [{ name: after, debug: { msg: "{{ x }}" } }]

- name: the role name variables list the roles of the play and their dependencies
  files:
    roles/one/meta/main.yaml: "dependencies: [below]\n"
    roles/two/meta/main.yaml: "dependencies: [below, one]\n"
    roles/below/tasks/main.yaml: "[]\n"
    roles/two/tasks/main.yaml: |
      - { name: named, debug: { msg: "{{ ansible_play_role_names | join(' ') <=> ansible_play_role_names.join(' ') }}" } }
      - { name: dependencies, debug: { msg: "{{ ansible_dependent_role_names | sort | join(' ') <=> [...ansible_dependent_role_names].sort().join(' ') }}" } }
      - { name: all, debug: { msg: "{{ ansible_role_names | sort | join(' ') <=> [...ansible_role_names].sort().join(' ') }}" } }
  play: |
    - { hosts: web, gather_facts: false, roles: [one, two] }

- name: a play or role variable can refer to variables of the task that uses it
  files:
    roles/r/defaults/main.yaml: "path: \"/x/{{ part }}/{{ item }}\"\n"
    roles/r/tasks/main.yaml: |
      - { name: first, debug: { msg: first } }
      - { name: in role, debug: { msg: "{{ path }}" }, vars: { part: p }, loop: [1, 2] }
  play: |
    - hosts: web
      gather_facts: false
      vars: { greeting: "hello {{ who }}" }
      roles: [r]
      tasks:
        - { name: one, debug: { msg: "{{ greeting }}" }, vars: { who: me } }
        - { name: two, debug: { msg: "{{ greeting }}" }, vars: { who: "{{ other }}", other: deep } }
        - { block: [{ name: three, debug: { msg: "{{ greeting }}" } }], vars: { who: block } }

- name: localhost is available without an inventory entry
  play: |
    - hosts: localhost
      gather_facts: false
      tasks:
        - { name: here, command: "echo {{ inventory_hostname }}", register: said }
        - { name: kept, set_fact: { kept: "{{ said.stdout }} {{ group_names | length <=> group_names.length }}" } }
    - hosts: web
      gather_facts: false
      tasks:
        - { name: told, debug: { msg: "{{ hostvars.localhost.kept }}" } }

- name: args supplies module arguments, and failed_when registers failed_when_result
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: own first, debug: { msg: own }, args: { msg: args } }
        - { name: args, debug: , args: { msg: args } }
        - { name: not failed, command: "false", failed_when: false, register: one }
        - { name: failed, command: "true", failed_when: true, register: two, ignore_errors: true }
        - { name: told, debug: { msg: "{{ one.failed_when_result | string | lower <=> one.failed_when_result }} {{ two.failed_when_result | string | lower <=> two.failed_when_result }}" } }
