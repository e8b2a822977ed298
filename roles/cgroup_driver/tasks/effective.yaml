# Reads the cgroup drivers of the running runtime and kubelet. A driver is empty if its program does not respond.
# The defaults of cgroup_kubelet_retries and cgroup_asked_host assume that the service has just started.
- import_tasks: ask.yaml

- name: Wait until the kubelet reports its cgroup driver
  command:
    argv: "<%= [...kube_kubectl_argv, 'get', '--raw', `/api/v1/nodes/${kube_node_name}/proxy/configz`, `--request-timeout=${10 * cluster_timeout_factor}s`] %>"
  timeout: <%= 30 * cluster_timeout_factor %>
  delegate_to: <%= vars.cgroup_asked_host ?? kube_kubectl_host %>
  check_mode: false
  changed_when: false
  failed_when: false
  until: cgroup_kubelet.rc === 0
  retries: <%= vars.cgroup_kubelet_retries ?? 10 * cluster_timeout_factor %>
  delay: 1
  register: cgroup_kubelet

- name: Store the cgroup drivers of the runtime and the kubelet
  set_fact: { cgroup_effective: { runtime: <%= cgroup_current_driver %>, kubelet: <%= cgroup_current_kubelet_driver %> } }
