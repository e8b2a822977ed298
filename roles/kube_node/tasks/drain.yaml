# The label marks a node as cordoned by an upgrade, so that a later run can uncordon it if this one is interrupted.
- name: Read the state of the node
  k8s_node: { name: <%= kube_node_name %>, kubectl: <%= kube_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
  delegate_to: <%= kube_other_api_host %>
  register: kube_node_before

- name: Mark the node as being upgraded
  k8s_node: { name: <%= kube_node_name %>, kubectl: <%= kube_kubectl %>, labels: { tsplay.dev/cordoned: upgrade }, timeout: <%= 60 * cluster_timeout_factor %> }
  delegate_to: <%= kube_other_api_host %>
  when: kube_node_before.node !== null && !kube_node_before.node.unschedulable

- name: Plan the drain
  kube_plan_step: { action: drain }
  when: ansible_check_mode && kube_node_before.node !== null

- name: Drain the node
  k8s_node: { name: <%= kube_node_name %>, kubectl: <%= kube_kubectl %>, drain: <%= kube_drain %>, timeout: <%= 60 * cluster_timeout_factor %> }
  delegate_to: <%= kube_other_api_host %>
  when: kube_node_before.node !== null
  # Pods without a controller would be lost. In that case the drain is skipped, and all pods keep running during the restart.
  # A caller that stops the pods anyway sets kube_stops_pods.
  failed_when:
    - kube_node_drained.failed
    - cluster_upgrade_drain === 'always' || vars.kube_stops_pods === true || !/declare no controller/.test(kube_node_drained.stderr ?? '')
  register: kube_node_drained

- name: Report why the node was not drained
  debug:
    msg: >-
      <%= kube_node_name %> was not drained: <%= /declare no controller[^:]*: *([^\n]*)/.exec(kube_node_drained.stderr)?.[1].replace(/\]?, continuing.*/, '') %>
      would be deleted for good. Its pods keep running while <%= kube_distribution %> is upgraded. With cluster_drain: { force: true }, nodes are drained anyway
  when: "!ansible_check_mode && /declare no controller/.test(kube_node_drained.stderr ?? '')"
