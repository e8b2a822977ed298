# A host or an API that is down is a result, not a failure.
- name: Gather facts
  setup: { gather_subset: "<%= kube_survey_facts ?? omit %>", gather_timeout: <%= cluster_facts_timeout %> }
  ignore_unreachable: true
  register: kube_gathered

- import_role: { name: kube_cluster, tasks_from: ownership }
  vars: { kube_fresh_facts: <%= kube_gathered %> }

- import_tasks: survey/servers.yaml
  vars: { kube_is_first_survey: true }

- include_role: { name: kube_cluster, tasks_from: address }
  when: kubeHasOpenAddresses(kube_nodes, hostvars)

- include_tasks: survey/plan-key.yaml
  vars: { kube_key_host: "<%= kube_api_host ?? kube_servers.find(host => kube_state.hosts[host]?.role === 'server') ?? null %>" }
  # kube_key_host evaluates the settings of all nodes, which may read facts that this run has not gathered.
  when: [vars.tsplay_needs_key === true, kube_key_host !== null]
