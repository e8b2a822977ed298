- name: Show the nodes
  vars: { tsplay_topic: overview }
  kube_scale_plan:
    answers: <%= kube_answers %>
    hosts: <%= kube_inventory_hosts %>
    groups: <%= groups %>
    server_group: <%= server_group %>
    agent_group: <%= agent_group %>
    pool: <%= cluster_scale_pool %>
    report: true
  run_once: true

- name: Show the hosts that were not cleaned
  debug: { msg: "<%= kube_distribution %> is still installed on <%= kube_scale_not_cleaned.join(', ') %>, because the host was unreachable. When it is available again, run <%= tsplayCommand('reset', {}, kube_scale_not_cleaned.join(',')) %>; otherwise it joins the cluster again" }
  run_once: true
  when: kube_scale_not_cleaned.length > 0

- name: Check that the joining hosts are nodes
  fail:
    code: unregistered
    msg: the cluster has no node of <%= kube_scale_missing.join(', ') %>
    remedies:
      - { text: Join them, command: cluster }
  vars: { kube_scale_missing: "<%= kubeWithoutNode(kube_spec, kube_state, kube_joining, ansible_play_hosts) %>" }
  run_once: true
  when: "!ansible_check_mode && kube_api_host !== null && kube_scale_missing.length > 0"
