- name: handlers run in the order of their definition, once each
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: one, debug: { msg: 1 }, changed_when: true, notify: [C, A] }
        - { name: two, debug: { msg: 2 }, changed_when: true, notify: C }
        - { name: no change, debug: { msg: 3 }, notify: B }
      handlers:
        - { name: A, debug: { msg: A } }
        - { name: B, debug: { msg: B } }
        - { name: C, debug: { msg: C } }

- name: a failed host skips its pending handlers, and other hosts run theirs
  hosts: 2
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: change, debug: { msg: x }, changed_when: true, notify: restart }
        - { name: boom, fail: { msg: x }, when: inventory_hostname == 'h1' }
        - { name: after, debug: { msg: after } }
      handlers:
        - { name: restart, debug: { msg: restart } }

- name: force_handlers also runs handlers on a failed host
  hosts: 2
  play: |
    - hosts: web
      gather_facts: false
      force_handlers: true
      tasks:
        - { name: change, debug: { msg: x }, changed_when: true, notify: restart }
        - { name: boom, fail: { msg: x }, when: inventory_hostname == 'h1', notify: never }
        - { name: after, debug: { msg: after }, changed_when: true, notify: late }
      handlers:
        - { name: restart, debug: { msg: restart } }
        - { name: late, debug: { msg: late } }
        - { name: never, debug: { msg: never } }

- name: --force-handlers acts like force_handlers
  args: [--force-handlers]
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: change, debug: { msg: x }, changed_when: true, notify: restart }
        - { name: boom, fail: { msg: x } }
      handlers:
        - { name: restart, debug: { msg: restart } }

- name: force_handlers runs handlers on failed hosts in lockstep with the others
  hosts: 3
  play: |
    - hosts: web
      gather_facts: false
      force_handlers: true
      tasks:
        - { name: change, debug: { msg: x }, changed_when: true, notify: [first, second] }
        - { name: boom, fail: { msg: x }, when: inventory_hostname != 'h3' }
        - { name: after, set_fact: { seen: 1 } }
      post_tasks:
        - { name: later, debug: { msg: later } }
      handlers:
        - { name: first, set_fact: { told: "{{ inventory_hostname }}" } }
        - name: second
          debug: { msg: "{{ hostvars['h1'].told <=> hostvars.h1.told }} {{ hostvars['h3'].seen <=> hostvars.h3.seen }}" }

- name: force_handlers runs the handlers of pre_tasks before the tasks, also on failed hosts
  hosts: 2
  play: |
    - hosts: web
      gather_facts: false
      force_handlers: true
      pre_tasks:
        - { name: change, debug: { msg: x }, changed_when: true, notify: told }
        - { name: boom, fail: { msg: x }, when: inventory_hostname == 'h1' }
      tasks:
        - { name: task, debug: { msg: "{{ hostvars['h1'].told <=> hostvars.h1.told }}" } }
      handlers:
        - { name: told, set_fact: { told: "{{ inventory_hostname }}" } }

- name: force_handlers with any_errors_fatal runs handlers on all hosts in lockstep
  hosts: 2
  play: |
    - hosts: web
      gather_facts: false
      force_handlers: true
      any_errors_fatal: true
      tasks:
        - { name: change, debug: { msg: x }, changed_when: true, notify: [first, second] }
        - { name: boom, fail: { msg: x }, when: inventory_hostname == 'h1' }
        - { name: after, debug: { msg: after } }
      handlers:
        - { name: first, set_fact: { told: "{{ inventory_hostname }}" } }
        - { name: second, debug: { msg: "{{ hostvars['h1'].told <=> hostvars.h1.told }} {{ hostvars['h2'].told <=> hostvars.h2.told }}" } }

- name: with force_handlers, a handler fails on an already failed host
  hosts: 2
  play: |
    - hosts: web
      gather_facts: false
      force_handlers: true
      tasks:
        - { name: change, debug: { msg: x }, changed_when: true, notify: [A, B] }
        - { name: boom, fail: { msg: x }, when: inventory_hostname == 'h1' }
      post_tasks:
        - { name: after, debug: { msg: after } }
      handlers:
        - { name: A, fail: { msg: x }, when: inventory_hostname == 'h1' }
        - { name: B, debug: { msg: B } }

- name: a failed handler stops later handlers and tasks on its host only
  hosts: 2
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: change, debug: { msg: x }, changed_when: true, notify: [A, B] }
      post_tasks:
        - { name: after, debug: { msg: after } }
      handlers:
        - { name: A, fail: { msg: x }, when: inventory_hostname == 'h1' }
        - { name: B, debug: { msg: B } }

- name: a handler notifies a later and an earlier handler
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: change, debug: { msg: x }, changed_when: true, notify: B }
      handlers:
        - { name: A, debug: { msg: A } }
        - { name: B, debug: { msg: B }, changed_when: true, notify: [C, A] }
        - { name: C, debug: { msg: C } }

- name: several handlers listen to one topic, and each runs once
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: change, debug: { msg: x }, changed_when: true, notify: [all of it, B] }
      handlers:
        - { name: A, debug: { msg: A }, listen: all of it }
        - { name: B, debug: { msg: B }, listen: [all of it, other] }
        - { name: C, debug: { msg: C }, listen: other }

- name: flush_handlers runs pending handlers, which can then be notified again
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: one, debug: { msg: 1 }, changed_when: true, notify: restart }
        - meta: flush_handlers
        - { name: two, debug: { msg: 2 } }
        - meta: flush_handlers
        - { name: three, debug: { msg: 3 }, changed_when: true, notify: restart }
      handlers:
        - { name: restart, debug: { msg: restart } }

- name: handlers support when and loop
  hosts: 2
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: change, debug: { msg: x }, changed_when: true, notify: [A, B] }
      handlers:
        - { name: A, debug: { msg: A }, when: inventory_hostname == 'h2' }
        - { name: B, debug: { msg: "{{ item }}" }, loop: [1, 2] }

- name: handlers run after each section of a play
  play: |
    - hosts: web
      gather_facts: false
      pre_tasks: [{ name: pre, debug: { msg: 1 }, changed_when: true, notify: H }]
      tasks: [{ name: main, debug: { msg: 2 }, changed_when: true, notify: H }]
      post_tasks: [{ name: post, debug: { msg: 3 }, changed_when: true, notify: H }]
      handlers: [{ name: H, debug: { msg: H } }]

- name: a change before a rescued failure still notifies its handler
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - block:
            - { name: change, debug: { msg: x }, changed_when: true, notify: H }
            - { name: boom, fail: { msg: x }, changed_when: true, notify: G }
          rescue:
            - { name: rescued, debug: { msg: x } }
      handlers:
        - { name: G, debug: { msg: G } }
        - { name: H, debug: { msg: H } }

- name: an ignored failure notifies no handler
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: boom, command: "false", ignore_errors: true, notify: H }
      handlers:
        - { name: H, debug: { msg: H } }

- name: a loop notifies once if any item changed
  hosts: 2
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: items, debug: { msg: "{{ item }}" }, loop: [h1, x, h1], changed_when: item == inventory_hostname, notify: "do {{ inventory_hostname }}" }
      handlers:
        - { name: do h1, debug: { msg: H } }
        - { name: do h2, debug: { msg: H } }

- name: role handlers run before play handlers, and a play handler wins a name clash
  files:
    roles/r/tasks/main.yaml: |
      - { name: by name, debug: { msg: x }, changed_when: true, notify: [both, only in r] }
    roles/r/handlers/main.yaml: |
      - { name: only in r, debug: { msg: r } }
      - { name: both, debug: { msg: from r } }
  play: |
    - hosts: web
      gather_facts: false
      roles: [r]
      tasks:
        - { name: qualified, debug: { msg: x }, changed_when: true, notify: "r : only in r" }
      handlers:
        - { name: first, debug: { msg: first } }
        - { name: both, debug: { msg: from the play } }

- name: only the first of two handlers with the same name runs
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: change, debug: { msg: x }, changed_when: true, notify: H }
      handlers:
        - { name: H, debug: { msg: first } }
        - { name: H, debug: { msg: second } }

- name: a handler can include tasks
  files:
    part.yaml: |
      - { name: part, debug: { msg: part }, changed_when: true, notify: last }
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: change, debug: { msg: x }, changed_when: true, notify: H }
      handlers:
        - { name: H, include_tasks: part.yaml }
        - { name: last, debug: { msg: last } }

- name: handlers run per batch
  hosts: 3
  play: |
    - hosts: web
      gather_facts: false
      serial: 2
      tasks:
        - { name: change, debug: { msg: x }, changed_when: inventory_hostname != 'h1', notify: H }
      handlers:
        - { name: H, debug: { msg: H } }

- name: a run_once task notifies only for the host that ran it
  hosts: 2
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: change, debug: { msg: x }, changed_when: true, run_once: true, notify: H }
      handlers:
        - { name: H, debug: { msg: H } }

- name: the handlers of an included role are available after the include
  files:
    roles/r/tasks/main.yaml: |
      - { name: in r, debug: { msg: x } }
    roles/r/handlers/main.yaml: |
      - { name: from r, debug: { msg: "{{ inventory_hostname }}" } }
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: bring it, include_role: { name: r } }
        - { name: change, debug: { msg: x }, changed_when: true, notify: from r }
