# An agent may report its start 30 s after its node is Ready, because its network policy controller waits for a heartbeat.
# The checks of a new cluster use that time.
- name: Wait briefly for the new node
  k8s_wait: "<%= { ...kubeWaitArguments(kube_turn, null), kubectl: kube_kubectl, timeout: Math.min(15, k3s_ready_timeout) } %>"
  delegate_to: <%= kube_turn.wait.host %>
  failed_when: false
  register: k3s_early_node

- name: Leave the wait for the service to first-pods.yaml
  set_fact: { k3s_start_is_open: true }
  when: k3s_early_node.msg === undefined
