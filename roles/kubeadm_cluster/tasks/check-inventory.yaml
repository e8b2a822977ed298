# Validates the inventory before any host is contacted.
- name: Check the kubeadm settings
  assert:
    that: kubeadm_problems.length === 0
    fail_msg: <%= kubeadm_problems.join('; ') %>
    quiet: true
  vars: { kubeadm_problems: "<%= kubeadmInventoryProblems({ hostvars, ansible_play_hosts }) %>" }
  run_once: true
