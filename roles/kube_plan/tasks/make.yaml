- import_tasks: decide.yaml

- name: Describe the settings of a new cluster
  kube_own_settings: {}
  when: ansible_check_mode && kubeCreates(kube_plan)

- import_tasks: main.yaml
  when: ansible_check_mode
