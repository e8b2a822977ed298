- include_role: { name: kube_node, tasks_from: before }
  vars: { cluster_node_action: <%= kube_turn.hook %> }
  when: cluster_before_node !== null

- name: Move the pods away
  vars:
    kube_other_api_host: <%= kube_turn.api_host %>
    kube_cordon_reason: <%= kube_turn.cordon %>
    kube_stops_pods: <%= kube_turn.stops === 'pods' %>
  block:
    - include_role: { name: kube_node, tasks_from: cordon }
      when: kube_turn.cordon !== null && !kube_turn.drain

    - include_role: { name: kube_node, tasks_from: vacate }
      vars: { kube_turn_drains: false }
      when: kube_turn.cordon !== null && !kube_turn.drain

    - include_role: { name: kube_node, tasks_from: drain }
      when: kube_turn.drain

# A hook or a drain can take minutes.
- include_role: { name: kube_cluster, tasks_from: steps/quorum }
  when: kube_turn.quorum && (kube_turn.drain || cluster_before_node !== null)
