# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Makes the cluster match the inventory.
    It also removes the labels, taints and objects that you removed from the inventory.
  listed: { Create and inspect: 12 }
  examples:
    - tsplay apply
    - tsplay apply --prune
  options:
    prune_nodes: { type: bool, flag: prune, abbreviates: true, description: also remove the nodes that you removed from the inventory }
    kubeconfig: { type: path, description: also add the cluster to this kubeconfig }
    force: { type: bool, flag: force-changes, description: 'continue after a slow drain or with a weakened etcd; with kubeadm, also drop edits of the static pods' }
    discard_settings: { type: bool, description: accept the loss of node settings that tsplay did not write }
    discard_volumes: { type: bool, description: accept the loss of the volumes on nodes that leave or were reinstalled }
    discard_data: { type: bool, description: 'also delete the namespaces, volumes, PVCs and CRDs that you removed from the inventory' }
    discard_sources: { type: list, description: 'delete these removed charts or manifests with their data and all objects of their CRDs' }
    rerun_jobs: { type: list, description: 'run these finished Jobs of manifests again, each as NAMESPACE/NAME' }
    cluster_skip_unreachable: { type: bool, flag: skip-unreachable, description: continue without the agents that do not answer }
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- import_playbook: parts/<%= kube_distribution %>/check.yaml

- import_playbook: parts/shared/own-cas.yaml

- import_playbook: parts/shared/survey.yaml

- import_playbook: parts/shared/skip.yaml
  vars: { kube_skip_sizes: <%= kube_declared_sizes %> }

- name: Find what left the inventory
  hosts: <%= kube_hosts %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kube_prune]
  tasks:
    - name: Set the options
      set_fact: { kube_applies: true, cluster_remove_force: <%= toBool(vars.force ?? false) %> }

    - name: Select the next plays
      group_by: { key: <%= item %> }
      loop: <%= kubePruneGroups(kube_hands_over, kube_dead_nodes) %>
      run_once: true

    - include_role: { name: kube_prune, tasks_from: recall }
      when: kube_hands_over

- name: Prepare the working nodes that leave
  hosts: "<%= groups.kube_hands_over ? kube_hosts : [] %>"
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kube_survey]
  tasks:
    - import_role: { name: kube_prune, tasks_from: handover }

- name: Plan the removal of the nodes that are down
  hosts: <%= kube_removers %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: kube_prune, tasks_from: first }

- import_playbook: parts/shared/removal.yaml

- name: Read the cluster without the removed nodes
  hosts: <%= kube_removers %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: kube_survey, tasks_from: api }

    - name: Assume the removals in check mode
      set_fact: { kube_assumed_gone: <%= kube_removed_nodes.map(node => node.name) %> }
      when: ansible_check_mode

- import_playbook: parts/<%= kube_distribution %>/prepare.yaml
  vars: { kubeadm_mode: cluster }

- import_playbook: parts/shared/api-vip.yaml

- import_playbook: parts/<%= kube_distribution %>/cluster.yaml

# Working nodes leave last, so that their pods can move to those that have joined.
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
          kube_plan_extras: { warnings: ['a host has failed, so no node leaves: repeat the command'] }
          run_once: true

        - name: Skip the next plays
          group_by: { key: kube_keeps }
          run_once: true

        - meta: end_play

    - import_role: { name: kube_plan, tasks_from: keep }

    - import_role: { name: kube_prune, tasks_from: recall }

    - name: Select the next plays
      group_by: { key: kube_removes }
      run_once: true

- name: Plan the removals
  hosts: "<%= groups.kube_keeps ? [] : kube_removers %>"
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars: { kube_configures: false }
  roles: [kube_survey]
  tasks:
    - import_role: { name: kube_prune, tasks_from: last }

- import_playbook: parts/shared/removal.yaml
  when: "!groups.kube_keeps"

- import_playbook: parts/shared/dns.yaml

- name: Show the result
  hosts: <%= kube_hosts %>
  gather_facts: false
  tasks:
    - import_role: { name: kube_plan, tasks_from: update }

    # A step need not have a task that changes something in check mode.
    - name: Report the steps as a change
      vars: { tsplay_topic: step }
      assert: { that: 'true', quiet: true }
      changed_when: true
      run_once: true
      when: ansible_check_mode && kubeHasSteps(kube_plan)

    - name: Show what still differs from the inventory
      set_summary: { title: Warnings, lines: <%= kube_remaining %> }
      vars: { kube_remaining: <%= kube_plan_extras.flatMap(extras => extras.warnings) %> }
      when: "!ansible_check_mode && kube_remaining.length > 0"
