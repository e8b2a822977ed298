# Reads the cgroup drivers of the running runtime and kubelet; empty if one does not answer.
# The defaults of cgroup_kubelet_retries and cgroup_asked_host are for a service that has just started.
- import_tasks: ask.yaml

- name: Wait until the kubelet reports its cgroup driver
  command:
    argv: "<%= [...kube_kubectl_argv, 'get', '--raw', `/api/v1/nodes/${kube_node_name}/proxy/configz`, '--request-timeout=10s'] %>"
  timeout: 30
  delegate_to: <%= vars.cgroup_asked_host ?? kube_kubectl_host %>
  check_mode: false
  changed_when: false
  failed_when: false
  # `failed_when` does not cover an `until` that stays false.
  until: cgroup_kubelet.rc === 0 || (cgroup_kubelet.attempts ?? 1) > (vars.cgroup_kubelet_retries ?? 10)
  retries: <%= vars.cgroup_kubelet_retries ?? 10 %>
  delay: 1
  register: cgroup_kubelet

- name: Keep both cgroup drivers
  set_fact: { cgroup_effective: { runtime: <%= cgroup_driver_now %>, kubelet: <%= cgroup_kubelet_now %> } }
