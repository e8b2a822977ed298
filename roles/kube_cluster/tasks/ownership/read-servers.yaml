- name: Read the installations of the servers outside this run
  kube_installation: { gather_timeout: <%= cluster_facts_timeout %> }
  delegate_to: <%= item %>
  loop: <%= kube_unread_servers %>
  run_once: true
  ignore_unreachable: true
  register: kube_other_servers

- name: Store the installations of these servers
  set_fact: { kube_installation: <%= item %>, kube_keeps_settings: true }
  delegate_to: <%= item.item %>
  delegate_facts: true
  loop: <%= kube_other_servers.results ?? [] %>
  loop_control: { label: <%= item.item %> }
  run_once: true
