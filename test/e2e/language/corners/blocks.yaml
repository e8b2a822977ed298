- name: a rescue clears the failure, and always runs
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - block:
            - { name: before, debug: { msg: before } }
            - { name: boom, command: sh -c 'exit 7' }
            - { name: not reached, debug: { msg: no } }
          rescue:
            - { name: told, debug: { msg: "{{ ansible_failed_task.name }} gave {{ ansible_failed_result.rc }}" } }
          always:
            - { name: always, debug: { msg: always } }
        - { name: after, debug: { msg: after } }

- name: a failed rescue fails its host after always, and other hosts continue
  hosts: 2
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - block:
            - { name: boom, fail: { msg: x }, when: inventory_hostname == 'h1' }
            - { name: rest, debug: { msg: rest } }
          rescue:
            - { name: fails too, fail: { msg: y } }
            - { name: not reached, debug: { msg: no } }
          always:
            - { name: always, debug: { msg: always } }
        - { name: after, debug: { msg: after } }

- name: a failure in always fails the host even after a successful rescue
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - block:
            - { name: boom, fail: { msg: x } }
          rescue:
            - { name: rescued, debug: { msg: rescued } }
          always:
            - { name: late, fail: { msg: y } }
            - { name: not reached, debug: { msg: no } }
        - { name: after, debug: { msg: after } }

- name: an inner block without rescue runs its always, then the outer rescue
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - block:
            - block:
                - { name: boom, fail: { msg: x } }
              always:
                - { name: inner always, debug: { msg: inner } }
            - { name: not reached, debug: { msg: no } }
          rescue:
            - block:
                - { name: boom again, fail: { msg: y } }
              rescue:
                - { name: rescued, debug: { msg: "{{ ansible_failed_task.name }}" } }
          always:
            - { name: outer always, debug: { msg: outer } }
        - { name: after, debug: { msg: after } }

- name: an unreachable host is not rescued, and other hosts continue
  hosts: 3
  files:
    host_vars/h2.yaml: "{ ansible_connection: ssh, ansible_host: 127.0.0.1, ansible_port: 1 }"
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - block:
            - { name: reach, command: "true", changed_when: false }
            - { name: boom, fail: { msg: x }, when: inventory_hostname == 'h3' }
          rescue:
            - { name: rescued, debug: { msg: rescued } }
          always:
            - { name: always, debug: { msg: always } }
        - { name: after, debug: { msg: after } }

- name: ignore_unreachable keeps a host in the play
  hosts: 2
  files:
    host_vars/h2.yaml: "{ ansible_connection: ssh, ansible_host: 127.0.0.1, ansible_port: 1 }"
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: reach, command: "true", changed_when: false, ignore_unreachable: true }
        - { name: after, debug: { msg: after } }

- name: the condition of a block is evaluated for each task
  play: |
    - hosts: web
      gather_facts: false
      vars: { go: 1 }
      tasks:
        - when: go == 1
          block:
            - { name: first, debug: { msg: first } }
            - { name: flip, set_fact: { go: 2 } }
            - { name: second, debug: { msg: second } }
          always:
            - { name: always, debug: { msg: always } }

- name: ignore_errors works on a block and on a rescue task
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - ignore_errors: true
          block:
            - { name: boom, fail: { msg: x } }
            - { name: goes on, debug: { msg: on } }
          rescue:
            - { name: not rescued, debug: { msg: no } }
        - block:
            - { name: bang, fail: { msg: y } }
          rescue:
            - { name: ignored, fail: { msg: z }, ignore_errors: true }
            - { name: rescued, debug: { msg: rescued } }

- name: a failed item fails its task after all items have run, and can be rescued
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - block:
            - { name: items, command: "sh -c 'test {{ item }} != 2'", loop: [1, 2, 3], register: made }
          rescue:
            - { name: told, debug: { msg: "{{ made.results[0].rc }} {{ made.results[1].rc }} {{ made.results[2].rc }}" } }

- name: a failure in an included file is rescued by the enclosing block
  files:
    part.yaml: |
      - { name: part, debug: { msg: part } }
      - { name: boom, fail: { msg: x } }
      - { name: not reached, debug: { msg: no } }
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - block:
            - { name: include it, include_tasks: part.yaml }
            - { name: not reached either, debug: { msg: no } }
          rescue:
            - { name: rescued, debug: { msg: "{{ ansible_failed_task.name }}" } }

- name: with any_errors_fatal, one failure sends all hosts to the rescue
  hosts: 2
  play: |
    - hosts: web
      gather_facts: false
      any_errors_fatal: true
      tasks:
        - block:
            - { name: boom, fail: { msg: x }, when: inventory_hostname == 'h1' }
            - { name: rest, debug: { msg: rest } }
          rescue:
            - { name: rescued, debug: { msg: rescued } }
        - { name: after, debug: { msg: after } }

- name: with any_errors_fatal, every host runs always before it stops
  hosts: 2
  play: |
    - hosts: web
      gather_facts: false
      any_errors_fatal: true
      tasks:
        - block:
            - { name: boom, fail: { msg: x }, when: inventory_hostname == 'h1' }
            - { name: rest, debug: { msg: rest } }
          always:
            - { name: always, debug: { msg: always } }
        - { name: after, debug: { msg: after } }
    - hosts: web
      gather_facts: false
      tasks:
        - { name: next play, debug: { msg: next } }

- name: ansible_failed_result is still defined after the rescue
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - block:
            - { name: boom, fail: { msg: the reason } }
          rescue:
            - { name: first, debug: { msg: "{{ ansible_failed_result.msg }}" } }
          always:
            - { name: second, debug: { msg: "{{ ansible_failed_result.msg }}" } }
