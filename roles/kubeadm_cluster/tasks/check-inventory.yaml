# Validates the inventory before any host is contacted.
- name: Check the kubeadm settings
  assert:
    code: wrong-setting
    that: kubeadm_problems.length === 0
    problems: <%= kubeadm_problems %>
    quiet: true
  vars: { kubeadm_problems: "<%= kubeadmInventoryProblems({ hostvars, ansible_play_hosts }) %>" }
  run_once: true
