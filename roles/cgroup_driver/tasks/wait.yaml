- import_tasks: ask.yaml

- name: Wait until the kubelet reports its cgroup driver
  command: { argv: <%= cgroup_kubelet_argv %> }
  timeout: <%= 30 * cluster_timeout_factor %>
  delegate_to: <%= vars.cgroup_asked_host ?? kube_kubectl_host %>
  check_mode: false
  changed_when: false
  failed_when: false
  until: cgroup_kubelet.rc === 0
  retries: <%= vars.cgroup_kubelet_retries ?? 10 * cluster_timeout_factor %>
  delay: 1
  register: cgroup_kubelet
