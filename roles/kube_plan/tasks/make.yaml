- import_tasks: decide.yaml

- include_role: { name: kube_cluster, tasks_from: skip/mark }
  when: "!ansible_check_mode && kube_plan.skips.length > 0"

- name: Describe the settings of a new cluster
  kube_own_settings: {}
  when: ansible_check_mode && kubeCreates(kube_plan)

- import_tasks: main.yaml
  when: ansible_check_mode || (vars.tsplay_announces === true && kubeHasChanges(kube_plan))
