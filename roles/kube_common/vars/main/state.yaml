# The inventory and the results of the survey as typed values: see spec.ts and state.ts in roles/lib/state. Do not set them.
kube_spec: >-
  <%= kubeSpec({ kube_distribution, kube_nodes, kube_servers, kube_api_servers, kube_etcd_servers, kube_spare, kube_addresses, hostvars }) %>
kube_state: <%= kubeState(kube_spec, kube_answers, hostvars) %>
kube_inventory_hosts: <%= kubeHostsOf(kube_spec, kube_state) %>

# Parts of the state that need no other agent, and so are cheap on each host.
kube_query_results: <%= kubeQueryResults(kube_servers, hostvars, vars.kube_outside_info, kube_assumed_gone) %>
kube_answers: <%= kubeFullAnswers(kube_query_results, kube_api_servers) %>
kube_answer_errors: <%= kubeQueryErrors(kube_query_results) %>
kube_answering: <%= kubeAnswering(kube_query_results) %>
kube_first_answer: <%= kubeFirstAnswer(kube_query_results, kube_api_servers) %>
kube_api_host: <%= kube_first_answer?.host ?? null %>
kube_known_nodes: <%= kube_first_answer?.nodes ?? [] %>
kube_known_node: <%= kubeFindNode(kube_known_nodes, kube_node_name) %>
# The servers that the survey asks through a host of the batch.
kube_outside_servers: <%= kubeUnaskedServers(kube_api_servers, hostvars, ansible_play_batch) %>

# The batches of the phase that the play executes, for `serial`, and their hosts.
kube_phase_batches: <%= kubeBatches(kube_phase, groups.all, hostvars) %>
kube_phase_hosts: <%= kube_phase_batches.flat() %>
# The output ticks the steps of the plan by this name.
tsplay_phase: <%= kube_phase %>
# The turn of this host in that phase. A play without a phase plans each node alone.
kube_planned_turn: "<%= kube_phase === null ? null : kubeTurn(vars.kube_plan, kube_phase, inventory_hostname) %>"
kube_may_change: <%= kube_phase === null || (kube_planned_turn?.action ?? 'none') !== 'none' %>
kube_no_host_failed: <%= ansible_play_hosts.length === ansible_play_hosts_all.length %>

# The hosts whose pod network must be checked.
kube_network_due: <%= kubeNetworkDue(vars.kube_plan ?? null, kube_state, ansible_play_hosts, hostvars, vars.kube_joined ?? []) %>
kube_checks_network: <%= cluster_network_check && !ansible_check_mode && kube_nodes.length > 1 && kube_network_due.length > 0 %>

# Whether this host is a member of etcd, and the arguments of the modules that read its datastore.
kube_runs_etcd: <%= kube_is_server && kube_has_etcd && kube_etcd_servers.includes(inventory_hostname) %>
kube_etcd_access:
  distribution: <%= kube_distribution %>
  kubectl: <%= kube_kubectl %>
  pki: <%= kube_authorities.dir %>
  datastore: <%= vars[kube_distribution + '_datastore_dir'] %>
