# Validates the inventory before any host is contacted.
- name: Check the kubeadm settings
  assert:
    that: kubeadm_problems.length === 0
    fail_msg: <%= kubeadm_problems.join('; ') %>
    quiet: true
  vars: { kubeadm_problems: "<%= kubeadmInventoryProblems({ hostvars, ansible_play_hosts }) %>" }
  run_once: true

- name: Warn about unused variables
  debug: { msg: "warning: these variables are for k3s, and have no effect: <%= kubeadm_unused.join(', ') %>" }
  vars:
    kubeadm_unused: <%= kubeadmK3sVariables(ansible_play_hosts.flatMap(host => Object.getOwnPropertyNames(hostvars[host]))) %>
  run_once: true
  when: kubeadm_unused.length > 0
