# The inventory may use the facts of any server.
- name: Gather the facts of the servers outside this run
  setup: { gather_subset: "<%= kube_survey_facts ?? omit %>", gather_timeout: <%= cluster_facts_timeout %> }
  delegate_to: <%= item %>
  delegate_facts: true
  loop: <%= kubeReadServers(kube_servers, ansible_play_hosts_all, hostvars) %>
  run_once: true
  ignore_unreachable: true

# A server that has no CA has never started.
- import_tasks: api.yaml
  vars: { kube_is_empty: <%= kube_is_first_survey && kube_owner.state === 'none' %> }
