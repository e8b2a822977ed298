# Entry point for roles that may run without playbooks/parts/shared/survey.yaml.
- include_tasks: main.yaml
  when: vars.kube_owner === undefined

- import_tasks: require.yaml
