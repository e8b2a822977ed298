# These reads do not wait, so they can be prefetched.
- name: Read the cgroup driver of the runtime
  inspect: { script: '"$@"', argv: <%= cgroup_query_argv %> }
  timeout: <%= 30 * cluster_timeout_factor %>
  failed_when: false
  register: cgroup_answer

- name: Read the cgroup driver of the kubelet
  kube_kubelet_driver: { node: <%= kube_node_name %>, kubectl: <%= kube_kubectl %>, timeout: <%= 10 * cluster_timeout_factor %> }
  delegate_to: <%= vars.cgroup_asked_host ?? kube_kubectl_host %>
  failed_when: false
  register: cgroup_kubelet
