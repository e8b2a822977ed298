- import_tasks: cordon.yaml

- import_tasks: vacate.yaml
  vars: { kube_turn_drains: true }

- name: Drain the node
  vars: { tsplay_topic: step }
  k8s_node: { name: <%= kube_node_name %>, kubectl: <%= kube_kubectl %>, drain: <%= kube_drain_options %>, timeout: <%= 60 * cluster_timeout_factor %> }
  delegate_to: <%= kube_other_api_host %>
  when: kube_cordoned.found.length > 0
  # Pods without a controller would be lost. In that case the drain is skipped, and all pods keep running during the restart.
  # A caller that stops the pods anyway sets kube_stops_pods.
  failed_when:
    - kube_node_drained.failed
    - "!toBool(vars.cluster_force_drain ?? false)"
    - cluster_upgrade_drain === 'always' || vars.kube_stops_pods === true || !/declare no controller/.test(kube_node_drained.stderr ?? '')
  register: kube_node_drained

- include_tasks: forced.yaml
  when: "!ansible_check_mode && kube_node_drained.stderr !== undefined && toBool(vars.cluster_force_drain ?? false)"

- name: Report why the node was not drained
  debug:
    msg: >-
      <%= kube_node_name %> was not drained: <%= /declare no controller[^:]*: *([^\n]*)/.exec(kube_node_drained.stderr)?.[1].replace(/\]?, continuing.*/, '') %>
      would be deleted for good. Its pods keep running while <%= kube_distribution %> is upgraded. With cluster_drain: { force: true }, nodes are drained anyway
  when: "!ansible_check_mode && !toBool(vars.cluster_force_drain ?? false) && /declare no controller/.test(kube_node_drained.stderr ?? '')"
