# Until the kubelet reports again, the API shows the status from before the restart.
- name: Wait until the node is Ready
  k8s_wait: "<%= { ...kubeWaitArguments(kube_turn, kube_since), kubectl: kube_kubectl, timeout: kube_ready_timeout } %>"
  delegate_to: <%= kube_turn.wait?.host ?? inventory_hostname %>
  when: kube_turn.wait !== null && !ansible_check_mode
