# A host or an API that is down is a result, not a failure.
- import_role: { name: kube_ownership }

- import_tasks: read.yaml
  vars: { kube_is_first_survey: true }

- include_role: { name: kube_address }
  when: kubeHasOpenAddresses(kube_nodes, hostvars)

- include_tasks: plan-key.yaml
  vars: { kube_key_host: "<%= kube_api_host ?? kube_servers.find(host => kube_state.hosts[host]?.role === 'server') ?? null %>" }
  when: vars.tsplay_needs_key === true && kube_key_host !== null
