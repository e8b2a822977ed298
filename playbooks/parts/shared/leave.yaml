# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Removes the nodes that kube_remove has planned and grouped, and uninstalls Kubernetes from their hosts. A node whose drain fails stays.
  tsplay_version: 0.9.0-dev

- name: Check the hosts to remove
  hosts: <%= kube_leaving %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: kube_remove, tasks_from: check-host }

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
    # Only scale.yaml knows that such a node is meant to stay.
    - import_role: { name: kube_remove, tasks_from: uncordon-abandoned }
      when: vars.kube_scale !== undefined && vars.kube_replacement === undefined

    - meta: end_play
      when: kube_removal.leave.length === 0

    - import_role: { name: kube_remove, tasks_from: remove-nodes }
      vars: { kube_remove_successors: "<%= vars.kube_replacement?.successor_nodes ?? [] %>" }

- name: Update the firewalls of the nodes
  hosts: <%= kube_future_nodes %>
  become: true
  gather_facts: false
  tasks:
    - import_role: { name: kube_remove, tasks_from: update-firewall }
      when: kubeMembersChange({ kube_joining, kube_removed_nodes, kube_former_nodes, hostvars })

# This runs the role of a reset: k3s_reset or kubeadm_reset. A host that is down loses its node, but is not reset.
- name: Uninstall Kubernetes from former nodes
  hosts: <%= kube_former_nodes %>
  become: true
  gather_facts: false
  tasks:
    - import_role: { name: kube_remove, tasks_from: uninstall }
