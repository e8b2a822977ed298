# Waits for the condition Ready of the Node, and after an upgrade for its version. After a restart, only a status that is newer than
# kube_since counts, because the API shows the old one until the kubelet reports again.
- name: Wait until the node is Ready
  k8s_wait: "<%= { ...kubeWaitArguments(kube_turn, kube_since), kubectl: kube_kubectl, timeout: kube_ready_timeout } %>"
  delegate_to: <%= kube_turn.wait?.host ?? inventory_hostname %>
  when: [kube_turn.wait !== null && !ansible_check_mode, vars.kube_seen_ready !== true]
