- import_tasks: decide.yaml

- import_tasks: main.yaml
  when: ansible_check_mode
