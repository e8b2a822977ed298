# The driver is empty if the runtime is missing or does not respond.
- name: Read the cgroup driver of the runtime
  command: { argv: <%= cgroup_query_argv %> }
  timeout: <%= 30 * cluster_timeout_factor %>
  check_mode: false
  changed_when: false
  failed_when: false
  register: cgroup_answer
