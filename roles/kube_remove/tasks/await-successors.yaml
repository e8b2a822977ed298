- name: Wait until the replacement nodes are Ready
  k8s_wait: { node: <%= item %>, ready: true, kubectl: <%= kube_kubectl %>, timeout: <%= cluster_successor_timeout %> }
  delegate_to: <%= kube_removal.api_host %>
  loop: <%= kube_remove_successors %>
  run_once: true
  when: "!ansible_check_mode"
