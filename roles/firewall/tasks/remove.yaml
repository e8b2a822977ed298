# Removes this role's rules from every firewall on the host. The SSH rule and unrelated rules are kept.
- import_tasks: access.yaml

- name: Read the ufw rules
  ufw: { state: "<%= facts.firewall.ufw === 'active' ? 'enabled' : 'disabled' %>" }
  check_mode: true
  changed_when: false
  register: firewall_now
  when: facts.firewall.ufw !== 'absent'

- name: Find the ufw rules to delete
  kube_firewall_plan:
    comment: <%= firewall_comment %>
    ssh_port: <%= firewall_ssh_port %>
    ssh_ports: <%= firewall_ssh.ports %>
    ufw: <%= firewall_now.rules ?? [] %>
  register: firewall_plan

- name: Delete the ufw rules
  vars: { tsplay_changes: ["delete tsplay's rules of ufw"] }
  script: ufw.sh <%= [firewall_comment, ...firewall_plan.ufw].map(quote).join(' ') %>
  when: firewall_plan.ufw.length > 0

- include_tasks: remove-firewalld.yaml
  when: facts.firewall.firewalld !== 'absent'

- include_tasks: remove-nftables.yaml
  when: facts.firewall.nftables !== 'absent'

- include_tasks: remove-restrictions.yaml
  when: facts.firewall.nftables !== 'absent'
