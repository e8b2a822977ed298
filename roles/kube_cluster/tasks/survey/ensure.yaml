# For roles that may run without playbooks/parts/shared/survey.yaml. Include it if kube_cluster_info is null.
- include_role: { name: kube_cluster, tasks_from: ownership }
  when: vars.kube_owner === undefined

- import_tasks: read.yaml
