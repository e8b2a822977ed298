# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Removes the working nodes that you removed from the inventory, unless a host has failed.
  tsplay_version: 0.9.0-dev

- name: Find the hosts of the nodes that leave
  hosts: <%= kube_hosts %>
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - meta: end_play
      when: kube_departures.departed.length + kube_departures.surplus.length === 0

    - name: Keep the nodes after a failure
      when: "!kube_no_host_failed"
      block:
        - name: Add a warning
          kube_plan_extras: { code: node-kept, warnings: ['a host has failed, so no node leaves: repeat the command'] }
          run_once: true

        - name: Skip the next plays
          group_by: { key: kube_keeps }
          run_once: true

        - meta: end_play

    - import_role: { name: kube_plan, tasks_from: keep }

    - import_role: { name: kube_remove, tasks_from: prune/recall }

    - name: Select the next plays
      group_by: { key: kube_removes }
      run_once: true

- name: Plan the removals
  hosts: "<%= groups.kube_keeps ? [] : kube_removers %>"
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars: { kube_configures: false }
  tasks:
    - import_role: { name: kube_cluster, tasks_from: survey }

    - import_role: { name: kube_remove, tasks_from: prune/last }

- import_playbook: removal.yaml
  when: "!groups.kube_keeps"

- name: Finish the removals
  hosts: "<%= groups.kube_keeps ? [] : kube_removers %>"
  become: true
  gather_facts: false
  tasks:
    - import_role: { name: kube_remove, tasks_from: prune/finish }
