- include_role: { name: kube_node, tasks_from: check }

- name: Check for unused variables
  k3s_unused_variables:
    names: <%= unique(ansible_play_hosts.flatMap(host => Object.getOwnPropertyNames(hostvars[host]))) %>

- include_tasks: channel.yaml
  when: k3s_channel_unresolved
