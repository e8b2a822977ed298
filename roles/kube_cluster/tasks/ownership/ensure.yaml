# Entry point for roles that may run without playbooks/parts/shared/survey.yaml.
- include_tasks: ../ownership.yaml
  when: vars.kube_owner === undefined

- import_tasks: require.yaml
