# Updates the labels and taints of registered nodes, and uncordons nodes that an interrupted upgrade left cordoned.
- include_role: { name: kube_cluster, tasks_from: survey/api }
  when: vars.kube_nodes_are_current !== true

- name: Check that a server answers
  fail:
    code: api
    msg: "no API server is reachable: <%= Object.values(kube_answer_errors).join('; ') %>"
    remedies:
      - { text: Find the cause, command: status }
  run_once: true
  when: kube_api_host === null && !ansible_check_mode

- include_tasks: marks.yaml
  when: kube_mark_changes.settings.length > 0

- name: Show the nodes
  vars: { tsplay_topic: overview }
  debug: { msg: "<%= kubeNodeTable(kube_known_nodes, kube_servers.flatMap(host => kube_state.hosts[host]?.node ?? [])) %>" }
  run_once: true
  when: kube_api_host !== null
