- import_role: { name: kube_plan, tasks_from: keep }

- name: List the hosts of the departed nodes
  set_fact: { kube_former_hosts: "<%= kubeFormerHosts(kube_departures, kube_nodes, groups, [server_group, agent_group]) %>" }
  run_once: true

# A host that cannot be added is reported like one that cannot be reached.
- name: Add these hosts to the run
  add_host: <%= item %>
  loop: <%= kube_former_hosts %>
  loop_control: { label: <%= item.name %> }
  failed_when: false

- name: Start the plays of the removal
  group_by: { key: kube_removes }
  run_once: true
