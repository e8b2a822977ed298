# For roles that may run without playbooks/parts/shared/survey.yaml. Include it if kube_cluster_info is null.
- include_role: { name: kube_ownership }
  when: vars.kube_owner === undefined

- import_tasks: read.yaml
