- include_role: { name: kube_node, tasks_from: check }

- include_tasks: channel.yaml
  when: k3s_channel_unresolved
