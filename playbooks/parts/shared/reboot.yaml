# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Reboots the servers one at a time, then the agents in batches.

- name: Plan the reboots
  hosts: <%= kube_hosts %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  tasks:
    - import_role: { name: kube_reboot, tasks_from: plan }

- name: Reboot the nodes
  vars: { kube_phase: reboot }
  hosts: <%= kube_phase_hosts %>
  serial: <%= kube_phase_batches %>
  become: true
  any_errors_fatal: true
  roles: [kube_reboot]

- name: Finish
  hosts: <%= kube_hosts %>
  become: true
  tasks:
    - import_role: { name: kube_reboot, tasks_from: finish }
      when: kube_no_host_failed
