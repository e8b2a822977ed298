- name: List the hosts of the departed nodes
  set_fact: { kube_former_hosts: "<%= kubeFormerHosts(kube_membership, kube_nodes, groups, [server_group, agent_group]) %>" }
  run_once: true

# A host that cannot be added is reported like one that cannot be reached.
- name: Add these hosts to the run
  add_host: <%= item %>
  loop: <%= kube_former_hosts %>
  loop_control: { label: <%= item.name %> }
  failed_when: false
