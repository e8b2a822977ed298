# Reads the cgroup drivers of the running runtime and kubelet. A driver is empty if its program does not respond.
# The defaults of cgroup_kubelet_retries and cgroup_asked_host assume that the service has just started.
- include_tasks: look.yaml
  when: vars.cgroup_kubelet_retries === 0

- include_tasks: wait.yaml
  when: vars.cgroup_kubelet_retries !== 0

- name: Store the cgroup drivers of the runtime and the kubelet
  set_fact: { cgroup_effective: { runtime: <%= cgroup_current_driver %>, kubelet: <%= cgroup_current_kubelet_driver %> } }
