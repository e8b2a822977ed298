# Requests the current state, so the module changes nothing and only reports the rules.
- name: Read the ufw rules
  ufw: &current { state: "<%= firewall_to_enable === 'ufw' ? 'disabled' : 'enabled' %>" }
  check_mode: true
  changed_when: false
  register: firewall_now

# An active ufw already admits this run, and its rules for SSH are the user's decision.
- name: Admit SSH before ufw starts
  when: firewall_to_enable === 'ufw'
  block:
    - name: Allow SSH
      ufw: { rule: allow, port: <%= item %>, proto: tcp, comment: tsplay ssh, insert: 1 }
      loop: <%= kubeBlockedSshPorts({ firewall_now, firewall_ssh }) %>

    - name: Read the new ufw rules
      ufw: *current
      check_mode: true
      changed_when: false
      register: firewall_admitting

- name: Read the version of ufw
  inspect: { script: 'PATH=$PATH:/usr/sbin:/sbin; ufw version 2>/dev/null; exit 0' }
  when: api_vip !== null && kube_is_server
  register: firewall_ufw_version

- name: Plan the ufw rules
  kube_firewall_plan:
    cluster: <%= firewall_cluster %>
    comment: <%= firewall_comment %>
    ssh_port: <%= firewall_ssh_port %>
    ssh_ports: <%= firewall_ssh.ports %>
    ufw: "<%= firewall_to_enable === 'ufw' ? firewall_admitting.rules : firewall_now.rules %>"
    ufw_version: <%= firewall_ufw_version.stdout ?? '' %>
  register: firewall_plan

- name: Update the ufw rules
  script: ufw.sh <%= [firewall_comment, ...item].map(quote).join(' ') %>
  vars: { tsplay_changes: "<%= kubeRuleChanges('ufw', firewall_plan.ufw) %>" }
  loop: <%= [firewall_plan.ufw] %>
  loop_control: { label: <%= item.join('\n') %> }
  when: firewall_plan.ufw.length > 0
  register: firewall_ufw_update

- include_tasks: enable.yaml
  when: firewall_to_enable === 'ufw'
