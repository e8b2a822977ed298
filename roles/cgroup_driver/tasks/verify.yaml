# Some init systems, such as OpenRC, report a service as started before the runtime responds.
- name: Wait until the runtime reports its cgroup driver
  command: { argv: <%= cgroup_query_argv %> }
  timeout: <%= 30 * cluster_timeout_factor %>
  changed_when: false
  until: cgroup_current_driver !== ''
  retries: <%= cgroup_driver_timeout %>
  delay: 1
  register: cgroup_answer

- name: Check the cgroup driver of the restarted runtime
  assert:
    code: cgroup-driver
    that: cgroup_current_driver === kube_cgroup_driver
    fail_msg: >-
      <%= container_runtime %> was restarted, but still uses the cgroup driver <%= cgroup_current_driver %>, not <%= kube_cgroup_driver %>:
      look for another file or option of the service that sets the driver
