- include_role: { name: kube_node, tasks_from: check }

- name: Look for variables without effect
  k3s_unused_variables:
    names: <%= unique(ansible_play_hosts.flatMap(host => Object.getOwnPropertyNames(hostvars[host]))) %>

- include_tasks: channel.yaml
  when: k3s_channel_unresolved
