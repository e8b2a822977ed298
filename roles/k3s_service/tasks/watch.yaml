# k3s reports its start before its kubelet has read its flags. A crash loop must not last until the timeout of the rolling step.
- name: Wait briefly for the node
  k8s_wait: "<%= { ...kubeWaitArguments(kube_turn, kube_since), kubectl: kube_kubectl, timeout: Math.min(30, k3s_ready_timeout) } %>"
  delegate_to: <%= kube_turn.wait?.host ?? inventory_hostname %>
  failed_when: false
  register: k3s_watched

# Only a failed wait has `msg`. Its `elapsed` can be below the timeout, because the host counts whole seconds.
- name: Look for a crash loop
  k3s_log: { unit: <%= k3s_unit %>, since: <%= kube_since %> }
  when: k3s_watched.msg !== undefined
  register: k3s_watched_log

- name: Check that k3s keeps running
  fail: { code: crash, msg: <%= k3s_unit %>.service ends after each start }
  when: k3s_watched_log.crashing === true
