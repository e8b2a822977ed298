- name: Remove the nodes from the cluster
  script: remove.sh <%= [k3s_binary_path, cluster_member_timeout, ...k3sRemoveArguments({ kube_removal, kube_not_drained })].map(quote).join(' ') %>
  environment: { TIMEOUT_FACTOR: <%= cluster_timeout_factor %> }
  delegate_to: <%= kube_removal.api_host %>
  run_once: true
  changed_when: ansible_check_mode || /^gone /m.test(kube_removed.stdout)
  register: kube_removed
