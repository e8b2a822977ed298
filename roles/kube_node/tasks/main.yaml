# Updates the labels and taints of registered nodes, and uncordons nodes that an interrupted upgrade left cordoned.
- include_tasks: read-nodes.yaml
  when: "!kube_node_list_current"

- name: Set the labels and taints of the node
  k8s_node:
    name: <%= kube_node_name %>
    kubectl: <%= kube_kubectl %>
    labels: <%= kube_node_changes.labels %>
    taints: <%= kube_taints ?? omit %>
    schedulable: "<%= kube_node_changes.schedulable ? true : omit %>"
    timeout: <%= 60 * cluster_timeout_factor %>
  delegate_to: <%= kube_api_servers[0] %>
  vars: &changes
    kube_taints: >-
      <%= kubeWantedTaints({ k3s_node_taints: cluster_node_taints, kube_own_taints, kube_listed_nodes, kube_node_name }) %>
    kube_node_changes: >-
      <%= kubeNodeChanges({ kube_listed_nodes, kube_node_name, kube_wanted_labels, k3s_node_taints: kube_taints }) %>
  when: kube_node_changes.differs

- name: Plan the labels and taints
  kube_plan_step: { settings: "<%= kubeNodeSettings({ kube_listed_nodes, kube_node_name, kube_node_changes, kube_taints }) %>" }
  vars: *changes
  when: ansible_check_mode && kube_node_changes.differs

- name: Show the nodes
  debug: { msg: "<%= kubeNodeLines({ kube_listed_nodes }) %>" }
  run_once: true
  when: kube_node_list.rc === 0
