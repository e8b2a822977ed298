- include_role: { name: kube_node, tasks_from: check }

# A running cluster can keep its version. For a new one, release.yaml asks again.
- include_tasks: channel.yaml
  vars: { k3s_channel_optional: true }
  when: k3s_channel_unresolved
