# A host or an API that is down is a result, not a failure.
- import_role: { name: kube_ownership }

- import_tasks: read.yaml
  vars: { kube_is_first_survey: true }

- include_role: { name: kube_address }
  when: kubeHasOpenAddresses(kube_nodes, hostvars)
