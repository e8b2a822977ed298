- include_tasks: etcdctl.yaml
  when: k3s_etcdctl_version !== null && k3s_is_voter

- include_tasks: policy-log.yaml
  when: k3s_network_policy_log && k3s_is_node
