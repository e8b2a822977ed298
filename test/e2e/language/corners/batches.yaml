- name: the next batch runs if at least one host of a batch succeeds
  hosts: 4
  play: |
    - hosts: web
      gather_facts: false
      serial: 2
      tasks:
        - { name: boom, fail: { msg: x }, when: inventory_hostname == 'h1' }
        - { name: after, debug: { msg: "{{ ansible_play_batch | join(',') <=> ansible_play_batch.join(',') }}" } }
    - hosts: web
      gather_facts: false
      tasks:
        - { name: next play, debug: { msg: next } }

- name: the run ends if all hosts of a batch fail
  hosts: 3
  play: |
    - hosts: web
      gather_facts: false
      serial: 1
      tasks:
        - { name: boom, fail: { msg: x }, when: inventory_hostname == 'h2' }
        - { name: after, debug: { msg: after } }
    - hosts: h1
      gather_facts: false
      tasks:
        - { name: next play, debug: { msg: next } }

- name: serial accepts a list of sizes and repeats the last one
  hosts: 6
  play: |
    - hosts: web
      gather_facts: false
      serial: [1, "40%"]
      tasks:
        - { name: batch, debug: { msg: "{{ ansible_play_batch | join(',') <=> ansible_play_batch.join(',') }}" } }

- name: run_once runs once per batch and registers its result on all hosts
  hosts: 3
  play: |
    - hosts: web
      gather_facts: false
      serial: 2
      tasks:
        - { name: once, command: "echo {{ inventory_hostname }}", run_once: true, register: said }
        - { name: fact, set_fact: { kept: "{{ said.stdout }}" }, run_once: true }
        - { name: told, debug: { msg: "{{ said.stdout }} {{ kept }}" } }

- name: a failed run_once task fails all hosts
  hosts: 2
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: boom, fail: { msg: x }, run_once: true }
        - { name: after, debug: { msg: after } }

- name: the condition of a run_once task is evaluated only on the first host
  hosts: 2
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: once, debug: { msg: x }, run_once: true, when: inventory_hostname == 'h2' }
        - { name: after, debug: { msg: after } }

- name: run_once uses the first host that has not failed
  hosts: 3
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: boom, fail: { msg: x }, when: inventory_hostname == 'h1' }
        - { name: once, debug: { msg: "{{ inventory_hostname }}" }, run_once: true }
        - { name: after, debug: { msg: after } }

- name: max_fail_percentage must be exceeded, not only reached
  hosts: 4
  play: |
    - hosts: web
      gather_facts: false
      max_fail_percentage: 50
      tasks:
        - { name: two, fail: { msg: x }, when: inventory_hostname < 'h3' }
        - { name: after, debug: { msg: after } }
        - { name: third, fail: { msg: x }, when: inventory_hostname == 'h3' }
        - { name: not reached, debug: { msg: no } }
    - hosts: web
      gather_facts: false
      tasks:
        - { name: next play, debug: { msg: next } }

- name: max_fail_percentage applies per batch
  hosts: 4
  play: |
    - hosts: web
      gather_facts: false
      serial: 2
      max_fail_percentage: 49
      tasks:
        - { name: boom, fail: { msg: x }, when: inventory_hostname == 'h3' }
        - { name: after, debug: { msg: after } }

- name: any_errors_fatal stops before the next batch
  hosts: 4
  play: |
    - hosts: web
      gather_facts: false
      serial: 2
      any_errors_fatal: true
      tasks:
        - { name: boom, fail: { msg: x }, when: inventory_hostname == 'h2' }
        - { name: after, debug: { msg: after } }

- name: any_errors_fatal can be set on a single task
  hosts: 2
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: small, fail: { msg: x }, when: inventory_hostname == 'h1', ignore_errors: true, any_errors_fatal: true }
        - { name: big, fail: { msg: x }, when: inventory_hostname == 'h2', any_errors_fatal: true }
        - { name: after, debug: { msg: after } }

- name: a failed host is excluded from the next play
  hosts: 3
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: boom, fail: { msg: x }, when: inventory_hostname == 'h2' }
    - hosts: web
      gather_facts: false
      tasks:
        - name: who
          debug: { msg: "{{ ansible_play_hosts | join(',') <=> ansible_play_hosts.join(',') }}" }
        - name: all
          debug: { msg: "{{ ansible_play_hosts_all | join(',') <=> ansible_play_hosts_all.join(',') }}" }

- name: all hosts of a play fail, and the next play targets other hosts
  hosts: 2
  play: |
    - hosts: h1
      gather_facts: false
      tasks:
        - { name: boom, fail: { msg: x } }
    - hosts: h2
      gather_facts: false
      tasks:
        - { name: next play, debug: { msg: next } }

- name: order reverse_inventory applies to serial batches
  hosts: 3
  play: |
    - hosts: web
      gather_facts: false
      serial: 1
      order: reverse_inventory
      tasks:
        - { name: first, set_fact: { x: 1 } }
        - { name: second, debug: { msg: "{{ ansible_play_batch | join(',') <=> ansible_play_batch.join(',') }}" } }

- name: end_host ends the play for one host without failing it
  hosts: 2
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: end one, meta: end_host, when: inventory_hostname == 'h1' }
        - { name: after, debug: { msg: after } }
    - hosts: web
      gather_facts: false
      tasks:
        - { name: next play, debug: { msg: next } }

- name: end_batch continues with the next batch
  hosts: 3
  play: |
    - hosts: web
      gather_facts: false
      serial: 1
      tasks:
        - { name: end, meta: end_batch, when: inventory_hostname == 'h2' }
        - { name: after, debug: { msg: after } }

- name: end_play skips the remaining batches and continues with the next play
  hosts: 3
  play: |
    - hosts: web
      gather_facts: false
      serial: 1
      tasks:
        - { name: end, meta: end_play, when: inventory_hostname == 'h2' }
        - { name: after, debug: { msg: after } }
    - hosts: web
      gather_facts: false
      tasks:
        - { name: next play, debug: { msg: next } }

- name: clear_host_errors includes failed hosts in the next play
  hosts: 2
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: boom, fail: { msg: x }, when: inventory_hostname == 'h1' }
        - meta: clear_host_errors
        - { name: after, debug: { msg: after } }
    - hosts: web
      gather_facts: false
      tasks:
        - { name: next play, debug: { msg: next } }
  differs:
    exitCode: tsplay still reports that a task failed

- name: a run has both a failed and an unreachable host
  hosts: 3
  files:
    host_vars/h2.yaml: "{ ansible_connection: ssh, ansible_host: 127.0.0.1, ansible_port: 1 }"
  play: |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: reach, command: "true", changed_when: false }
        - { name: boom, fail: { msg: x }, when: inventory_hostname == 'h3' }
        - { name: after, debug: { msg: after } }
  differs:
    exitCode: tsplay ranks a failure above an unreachable host

- name: an unreachable host counts towards max_fail_percentage
  hosts: 2
  files:
    host_vars/h2.yaml: "{ ansible_connection: ssh, ansible_host: 127.0.0.1, ansible_port: 1 }"
  play: |
    - hosts: web
      gather_facts: false
      max_fail_percentage: 0
      tasks:
        - { name: reach, command: "true", changed_when: false }
        - { name: after, debug: { msg: after } }
  differs:
    trace: a rolling update must not continue
    stats: the task named after is not run

- name: with strategy free, each host runs all tasks in order
  hosts: 3
  play: |
    - hosts: web
      gather_facts: false
      strategy: free
      tasks:
        - { name: one, command: "true" }
        - { name: boom, fail: { msg: x }, when: inventory_hostname == 'h2' }
        - { name: two, debug: { msg: two }, changed_when: true, notify: H }
      handlers:
        - { name: H, debug: { msg: H } }
