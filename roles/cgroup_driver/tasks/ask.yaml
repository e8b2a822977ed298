# The driver is empty if the runtime is missing or does not respond.
- name: Read the cgroup driver of the runtime
  command: { argv: <%= cgroup_query_argv %> }
  timeout: 30
  check_mode: false
  changed_when: false
  failed_when: false
  register: cgroup_answer
