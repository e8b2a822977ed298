- name: a loop registers per-item results and an overall status
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - name: items
          command: "sh -c 'echo {{ item }}; test {{ item }} != b'"
          loop: [a, b, c]
          when: item != 'c'
          changed_when: item == 'a'
          ignore_errors: true
          register: made
        - name: told
          debug: { msg: "{{ made.results[0].stdout }} {{ made.results[1].rc }} {{ made.results[2].item }} {{ made.results | length <=> made.results.length }}" }
        - name: sums
          debug: { msg: "{{ made.changed | to_json <=> made.changed }} {{ made.failed | to_json <=> made.failed }} {{ made.results[2].skipped | to_json <=> made.results[2].skipped }} {{ made.results[1].failed | to_json <=> made.results[1].failed }}" }

- name: an empty loop registers a skipped result
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: none, debug: { msg: x }, loop: [], register: made }
        - { name: told, debug: { msg: "{{ made.skipped | to_json <=> made.skipped }} {{ made.results | to_json <=> JSON.stringify(made.results) }} {{ made.changed | to_json <=> made.changed }}" } }

- name: a loop whose items are all skipped is skipped
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: none, debug: { msg: x }, loop: [1, 2], when: item > 2, register: made }
        - { name: told, debug: { msg: "{{ made.skipped | to_json <=> made.skipped }} {{ made.results | length <=> made.results.length }}" } }

- name: a skipped task overwrites the registered variable
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: first, command: echo 1, register: made }
        - { name: second, command: echo 2, register: made, when: inventory_hostname == 'other' }
        - { name: told, debug: { msg: "{{ made.skipped | to_json <=> made.skipped }} {{ made.stdout | default('none') <=> made.stdout ?? 'none' }}" } }

- name: loop_control provides the item, its index and the extended variables
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - name: items
          debug: { msg: "{{ at }} {{ it }} {{ ansible_loop.index }} {{ ansible_loop.revindex0 }} {{ ansible_loop.length }} {{ ansible_loop.first | to_json <=> ansible_loop.first }} {{ ansible_loop.previtem | default('-') <=> ansible_loop.previtem ?? '-' }} {{ ansible_loop.nextitem | default('-') <=> ansible_loop.nextitem ?? '-' }}" }
          loop: [a, b, c]
          loop_control: { loop_var: it, index_var: at, extended: true }

- name: until retries a task and fails when the retries run out
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: third time, command: "sh -c 'echo x >> tries; wc -l < tries'", args: { chdir: "{{ playbook_dir }}" }, register: made, until: made.stdout == '3', retries: 5, delay: 0 }
        - { name: told, debug: { msg: "{{ made.attempts }} {{ made.stdout }}" } }
        - { name: never, command: "sh -c 'echo x >> tries; wc -l < tries'", args: { chdir: "{{ playbook_dir }}" }, register: made, until: made.stdout == 'x', retries: 2, delay: 0, ignore_errors: true }
        - { name: told, debug: { msg: "{{ made.attempts }} {{ made.stdout }}" } }

- name: until applies to each loop item
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - name: items
          command: "sh -c 'echo x >> {{ item }}; wc -l < {{ item }}'"
          args: { chdir: "{{ playbook_dir }}" }
          loop: [a, b]
          register: made
          until: made.stdout == '2'
          retries: 3
          delay: 0
          changed_when: [made.stdout == '2', item == 'b']
        - { name: told, debug: { msg: "{{ made.results[0].attempts }} {{ made.results[1].attempts }} {{ made.results[0].changed | to_json <=> made.results[0].changed }} {{ made.changed | to_json <=> made.changed }}" } }

- name: failed_when and changed_when apply to each loop item
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - name: items
          command: "sh -c 'exit {{ item }}'"
          loop: [0, 3, 4]
          register: made
          failed_when: made.rc == 4
          changed_when: made.rc == 3
          ignore_errors: true
        - { name: told, debug: { msg: "{{ made.results[1].failed | to_json <=> made.results[1].failed }} {{ made.results[2].failed | to_json <=> made.results[2].failed }} {{ made.results[1].changed | to_json <=> made.results[1].changed }} {{ made.results[0].changed | to_json <=> made.results[0].changed }}" } }

- name: the with_ keywords produce their items
  play: |
    - hosts: web
      gather_facts: false
      vars: { users: [{ name: a, keys: [1, 2] }, { name: b, keys: [3] }] }
      tasks:
        - { name: items, debug: { msg: "{{ item }}" }, with_items: [a, [b, [c]]] }
        - { name: nested, debug: { msg: "{{ item[0] }}{{ item[1] }}" }, with_nested: [[a, b], [1, 2]] }
        - { name: dict, debug: { msg: "{{ item.key }}={{ item.value }}" }, with_dict: { x: 1, y: 2 } }
        - { name: together, debug: { msg: "{{ item[0] }}{{ item[1] }}" }, with_together: [[a, b], [1, 2]] }
        - { name: sequence, debug: { msg: "{{ item }}" }, with_sequence: "start=1 end=7 stride=3 format=n%02d" }
        - { name: subelements, debug: { msg: "{{ item[0].name }}{{ item[1] }}" }, with_subelements: ["{{ users }}", keys] }
        - { name: indexed, debug: { msg: "{{ item[0] }}{{ item[1] }}" }, with_indexed_items: [a, b] }

- name: with_sequence accepts the shorthand form
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: sequence in short, debug: { msg: "{{ item }}" }, with_sequence: ["3", 5-8/2, "2-0xa/8:n%02x"] }
  differs:
    trace: &short Ansible documents this form, but ansible-core fails on it
    stats: *short
    exitCode: *short

- name: each item can be delegated to a different host
  hosts: 3
  play: |
    - hosts: h1
      gather_facts: false
      tasks:
        - name: items
          command: "echo {{ inventory_hostname }} {{ item }}"
          delegate_to: "{{ item }}"
          loop: [h2, h3]
          register: made
        - { name: told, debug: { msg: "{{ made.results[0].stdout }} {{ made.results[1].stdout }}" } }

- name: set_fact in a loop sees the values of earlier items
  play: |
    - hosts: web
      gather_facts: false
      vars: { sum: 0 }
      tasks:
        - { name: add, set_fact: { sum: "{{ sum | int + item <=> sum + item }}" }, loop: [1, 2, 3] }
        - { name: told, debug: { msg: "{{ sum | string <=> String(sum) }}" } }

- name: failed_when decides whether a task fails when the retries run out
  play: |
    - hosts: web
      gather_facts: false
      handlers: [{ name: handler, debug: { msg: notified } }]
      tasks:
        - { name: never, command: 'false', register: asked, until: asked.rc == 0, retries: 1, delay: 0, failed_when: false, notify: handler }
        - { name: told, debug: { msg: "{{ asked.attempts }}" } }
        - { name: items, command: "sh -c 'exit {{ item }}'", loop: [0, 1, 2], register: asked, until: asked.rc == 0, retries: 1, delay: 0, failed_when: asked.rc > 2 }
        - { name: told, debug: { msg: "{{ asked.results[0].failed | to_json <=> asked.results[0].failed }}" } }
        - { name: items, command: "sh -c 'exit {{ item }}'", loop: [1, 3], register: asked, until: asked.rc == 0, retries: 1, delay: 0, failed_when: asked.rc > 2 }

- name: the result of a task that passes after its retries have run out
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: never, command: 'false', register: asked, until: asked.rc == 0, retries: 1, delay: 0, failed_when: false }
        - { name: told, debug: { msg: "{{ asked.failed | to_json <=> asked.failed }}" } }
  differs:
    trace: tsplay registers `failed` as true, as ansible-core 2.19 did

# Tags without spaces stay Jinja for tsplay, too.
- name: failed_when does not hide an error in the arguments or in until
  play: |
    - hosts: web
      gather_facts: false
      vars: { empty: {} }
      tasks:
        - { name: arguments, command: "echo {{empty.a.b}}", failed_when: false, ignore_errors: true }
        - { name: repeated, command: "echo {{empty.a.b}}", until: false, retries: 1, delay: 0, failed_when: false, ignore_errors: true }
        - { name: condition, command: 'true', when: empty.a.b == 1, failed_when: false, ignore_errors: true }
        - { name: items, command: "echo {{empty.a.b}}", loop: [1], failed_when: false, ignore_errors: true }
        - { name: until, command: 'true', until: empty.a.b == 1, retries: 1, delay: 0, failed_when: false, ignore_errors: true }
        - { name: timeout, command: sleep 3, timeout: 1, until: false, retries: 1, delay: 0, failed_when: false, ignore_errors: true }
