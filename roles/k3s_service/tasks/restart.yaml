# A server that is down and one that restarts are two: with three servers, that is one too many.
- name: Wait until the other members of etcd work
  k3s_cluster_info: { without: <%= k3s_node_name %>, kubectl: <%= k3s_kubectl %>, port: <%= k3s_listen_port %>, agentless: <%= k3s_has_agentless_members %> }
  delegate_to: <%= k3s_kubectl_host %>
  register: k3s_spare_server
  until: "!k3s_spare_server.failed"
  retries: 180
  delay: 1
  when: "!ansible_check_mode && k3s_is_voter && facts.k3s.service === 'active'"

- name: Restart the node
  block:
    - include_role: { name: kube_node, tasks_from: drain }
      when: k3s_drains

    - include_tasks: switch.yaml
      when: k3s_release_path !== k3s_binary_path && (facts.k3s.installed !== k3s_release || k3s_folder_given)

    - import_tasks: start.yaml

    - include_role: { name: cgroup_driver, tasks_from: agree }
      when: k3s_is_node && k3s_can_ask && k3s_drivers_may_differ && !ansible_check_mode

    - import_tasks: ready.yaml

    - include_tasks: prune.yaml
      when: k3s_changes_release && !ansible_check_mode

  rescue:
    - import_tasks: failed.yaml

  always:
    - include_role: { name: kube_node, tasks_from: uncordon }
      when: k3s_drains
