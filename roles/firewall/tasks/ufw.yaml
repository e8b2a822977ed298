# Requests the current state, so the module changes nothing and only reports the rules.
- name: Read the ufw rules
  ufw: { state: "<%= firewall_to_enable === 'ufw' ? 'disabled' : 'enabled' %>" }
  check_mode: true
  changed_when: false
  register: firewall_now

- name: Plan the ufw rules
  kube_firewall_plan:
    cluster: <%= firewall_cluster %>
    comment: <%= firewall_comment %>
    ssh_port: <%= firewall_ssh_port %>
    ufw: <%= firewall_now.rules %>
  register: firewall_plan

- name: Allow SSH
  ufw:
    rule: allow
    port: <%= firewall_ssh_port %>
    proto: tcp
    comment: <%= firewall_comment %>
    insert: 1
  when: "!kubeAllowsSsh({ firewall_now, firewall_ssh_port })"

- name: Update the ufw rules
  script: ufw.sh <%= [firewall_comment, ...firewall_plan.ufw].map(word => quote(word)).join(' ') %>
  when: firewall_plan.ufw.length > 0

- name: Enable ufw
  ufw: { state: enabled }
  when: firewall_to_enable === 'ufw'
