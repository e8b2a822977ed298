# A running pod proves nothing: the enforcer opens its queue only once it knows all policies.
- name: Wait until the node enforces NetworkPolicies
  inspect: { script: <%= kubeadmQueueScript() %> }
  until: kubeadm_queue.stdout !== 'idle' || kubeadm_queue.attempts >= kubeadm_timeout
  retries: <%= kubeadm_timeout %>
  delay: 1
  register: kubeadm_queue

- name: Check that the node enforces NetworkPolicies
  assert:
    code: network-policy
    that: kubeadm_queue.stdout !== 'idle'
    fail_msg: kube-network-policies has not started within <%= kubeadm_timeout %> s, so this node enforces no NetworkPolicy
    remedies:
      - <%= kubeadmEnforcerAdvice() %>
      - If the node cannot pull <%= kubeadm_policy_image %>, mirror that image, or set kubeadm_network_policy_image
      - 'To do without NetworkPolicies, set kubeadm_network_policy: false'
    quiet: true
