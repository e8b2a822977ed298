# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Finds the nodes that you removed from the inventory, and removes those that are down. They would block etcd and the version skew.
  tsplay_version: 0.9.0-dev

- name: Find what left the inventory
  hosts: <%= kube_hosts %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: kube_remove, tasks_from: prune }

    - name: Set the options
      set_fact: { kube_applies: true, cluster_remove_force: <%= toBool(vars.force ?? false) %> }

    - name: Select the next plays
      group_by: { key: <%= item %> }
      loop: <%= kubePruneGroups(kube_hands_over, kube_dead_nodes) %>
      run_once: true

    - include_role: { name: kube_remove, tasks_from: prune/recall }
      when: kube_hands_over

- name: Prepare the working nodes that leave
  hosts: "<%= groups.kube_hands_over ? kube_hosts : [] %>"
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: kube_cluster, tasks_from: survey }

    - import_role: { name: kube_remove, tasks_from: prune/handover }

- name: Plan the removal of the nodes that are down
  hosts: <%= kube_removers %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: kube_remove, tasks_from: prune/first }

- import_playbook: removal.yaml

- name: Read the cluster without the removed nodes
  hosts: <%= kube_removers %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: kube_cluster, tasks_from: survey/api }

    - name: Assume the removals in check mode
      set_fact: { kube_assumed_gone: <%= kube_removed_nodes.map(node => node.name) %> }
      when: ansible_check_mode
