- import_tasks: ask.yaml

- name: Wait until the kubelet reports its cgroup driver
  kube_kubelet_driver: { node: <%= kube_node_name %>, kubectl: <%= kube_kubectl %>, timeout: <%= 10 * cluster_timeout_factor %> }
  delegate_to: <%= vars.cgroup_asked_host ?? kube_kubectl_host %>
  failed_when: false
  until: typeof cgroup_kubelet.driver === 'string'
  retries: <%= vars.cgroup_kubelet_retries ?? 10 * cluster_timeout_factor %>
  delay: 1
  register: cgroup_kubelet
