# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Removes the planned nodes, and uninstalls Kubernetes from their hosts. A node whose drain fails stays.
  tsplay_version: 0.10.0-dev

- name: Check the hosts to remove
  hosts: <%= kube_leaving %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: kube_remove, tasks_from: check-host }
      when: kube_leaving_node !== null

- name: Point the remaining nodes at another server
  hosts: <%= kube_staying %>
  become: true
  gather_facts: false
  tasks:
    - import_role: { name: kube_cluster, tasks_from: steps/update-server-url }
      when: kube_removal.leave.some(node => node.server)

- name: Remove the nodes from the cluster
  hosts: <%= kube_removers %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - include_role: { name: kube_plan, tasks_from: members/record }
      when: ["!kube_after_joins", kube_membership.record !== null]

    # Only scale knows that such a node is meant to stay.
    - name: Uncordon nodes left cordoned by an interrupted removal
      kube_cordon: { nodes: <%= kube_removal_cordons.abandoned %>, reason: null, kubectl: <%= kube_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
      delegate_to: <%= kube_removal.api_host %>
      run_once: true
      when: kube_operation.removes === 'surplus' && kube_removal_cordons.abandoned.length > 0

    - meta: end_play
      when: kube_removal.leave.length === 0

    - import_role: { name: kube_remove, tasks_from: remove-nodes }
      vars: { kube_remove_successors: "<%= vars.kube_membership?.successors ?? [] %>" }

- name: Update the firewalls of the nodes
  hosts: <%= kube_future_nodes %>
  become: true
  gather_facts: false
  tasks:
    - import_role: { name: kube_remove, tasks_from: update-firewall }
      when: kubeMembersChange({ kube_joining, kube_removed_nodes, kube_former_nodes, hostvars })

# A host that is down loses its node, but is not reset.
- name: Uninstall Kubernetes from former nodes
  hosts: <%= kube_former_nodes %>
  become: true
  gather_facts: false
  tasks:
    - import_role: { name: kube_remove, tasks_from: uninstall }

# Where hosts are about to join, joined.yaml and the plays of the joins do the rest.
- import_playbook: ../kubeadm/routes.yaml
  vars: { kubeadm_routed_hosts: "<%= kube_after_joins || kube_operation.changes !== 'joins' ? kube_future_nodes : [] %>" }
  when: kube_distribution === 'kubeadm'

- name: Check the removal
  hosts: "<%= kube_after_joins || kube_operation.changes !== 'joins' ? kube_removers : [] %>"
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: kube_remove, tasks_from: check-removed }

    - import_role: { name: kube_remove, tasks_from: report }
      vars: { kube_returning: "<%= kube_operation.reset ? kubeReturning(kube_removal.leave, kube_membership) : null %>" }
      when: ["['named', 'old'].includes(kube_operation.removes)", "!(kube_operation.reset && toBool(vars.cluster_reset_rejoin ?? false))"]

    # joined.yaml has reported the first removals of scale.
    - import_role: { name: kube_remove, tasks_from: report }
      vars: { kube_returning: [] }
      when: [kube_operation.removes === 'surplus', kube_after_joins]

    - name: Read the cluster without the removed nodes
      when: [kube_operation.changes === 'all', "!kube_after_joins"]
      block:
        - import_role: { name: kube_cluster, tasks_from: survey/api }

        - name: Assume the removals in check mode
          set_fact: { kube_assumed_gone: <%= kube_removed_nodes.map(node => node.name) %> }
          when: ansible_check_mode
