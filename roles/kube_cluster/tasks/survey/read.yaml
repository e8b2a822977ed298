- name: Gather facts
  setup: { gather_subset: "<%= kube_survey_facts ?? omit %>", gather_timeout: <%= cluster_facts_timeout %> }
  ignore_unreachable: true
  when: kube_owner.state !== 'unreachable' && (kube_is_first_survey || kube_own_facts === null)

- import_tasks: servers.yaml
