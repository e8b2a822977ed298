# Older releases of firewalld flush all rules of iptables when they start, stop or reload.
- name: Enable firewalld
  when: firewall_to_enable === 'firewalld'
  block:
    - &save
      name: Save the iptables rules of the cluster
      script: keep.sh save <%= quote(firewall_programs) %>

    - include_tasks: enable.yaml
  always:
    - &restore
      name: Restore the iptables rules of the cluster
      script: keep.sh restore <%= quote(firewall_programs) %>

- name: Read the firewalld policies and zones
  command: firewall-cmd --list-all-<%= item %>
  loop: [policies, zones]
  check_mode: false
  changed_when: false
  failed_when: firewall_policies.rc !== 0 && !(ansible_check_mode && firewall_to_enable === 'firewalld')
  register: firewall_policies

- name: Plan the firewalld policies
  kube_firewall_plan:
    cluster: <%= firewall_cluster %>
    comment: <%= firewall_comment %>
    ssh_ports: <%= firewall_ssh.ports %>
    firewalld: <%= firewall_policies.results[0].stdout %>
    firewalld_zones: <%= firewall_policies.results[1].stdout %>
  register: firewall_plan

# These separate policies apply before all zones and only accept traffic, so the zones need no changes.
- name: Write the firewalld policies
  template: { src: policy.xml.ejs, dest: '/etc/firewalld/policies/<%= item %>.xml', mode: '0644' }
  loop: <%= Object.keys(firewall_plan.firewalld.policies) %>
  vars: { firewall_policy: <%= item %> }

- name: Put the networks of the cluster into a zone
  template: { src: zone.xml.ejs, dest: /etc/firewalld/zones/tsplay-pods.xml, mode: '0644' }
  when: firewall_plan.firewalld.zone_sources.length > 0 || firewall_policies.results[1].stdout.includes('tsplay-pods')

# A new policy or zone needs a reload. Later changes are applied rule by rule, which does not disturb open connections.
- name: Update the running firewalld
  when: firewall_plan.firewalld.changes.length > 0
  block:
    - *save

    - name: Apply the policies to the running firewalld
      script: firewalld.sh <%= item.map(quote).join(' ') %>
      vars: { tsplay_changes: "<%= kubeRuleChanges('firewalld', firewall_plan.firewalld.changes) %>" }
      loop: <%= [firewall_plan.firewalld.changes] %>
      loop_control: { label: <%= item.join('\n') %> }
      register: firewall_firewalld_update
  always:
    - *restore
