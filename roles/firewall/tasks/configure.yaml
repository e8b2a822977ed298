- name: Check that every node has an address
  assert:
    code: unknown-address
    that: firewall_unknown.length === 0
    fail_msg: "the address of <%= firewall_unknown.join(', ') %> is unknown: set cluster_node_ip for each of these hosts"
  vars:
    firewall_unknown: <%= firewall_unknown_peers.filter(host => host !== inventory_hostname && !groups.tsplay_skipped?.includes(host)) %>

- name: Find the SSH ports that must stay open
  import_tasks: access.yaml

- name: Start again after an interrupted trial
  when: firewall_access.stdout_lines.includes('trial') && !ansible_check_mode
  block:
    - name: Turn the unconfirmed firewall off
      vars: { tsplay_changes: [disable the unconfirmed firewall] }
      script: trial.sh undo

    - name: Refresh the firewall facts
      setup: { gather_subset: ['!all', '!min', firewall], gather_timeout: <%= cluster_facts_timeout %> }

- name: Find the ports that the cluster needs
  include_role: { name: kube_cluster, tasks_from: steps/ports }

- import_tasks: balancer.yaml

# Debian starts it on installation, when only port 22 is open.
- name: Keep firewalld from starting
  vars: { tsplay_changes: [mask firewalld during its installation] }
  command: systemctl mask firewalld
  when: firewall_to_enable === 'firewalld' && facts.firewall.firewalld === 'absent'

- name: Install the firewall
  package: { name: <%= firewall_to_enable %>, update_cache: true, lock_timeout: <%= cluster_package_lock_timeout %> }
  when: firewall_to_enable !== null && facts.firewall[firewall_to_enable] === 'absent'

- name: Write the rules of ufw
  include_tasks: ufw.yaml
  when: firewall_kinds.includes('ufw')

- name: Write the rules of firewalld
  include_tasks: firewalld.yaml
  when: firewall_kinds.includes('firewalld')

- name: Write the rules of nftables
  include_tasks: nftables.yaml
  when: firewall_kinds.includes('nftables')

# The check of the pod network reads this.
- name: Record the change of the firewall
  set_fact: { firewall_changed: true }
  when: firewall_to_enable !== null || firewall_updates.some(name => vars[name]?.changed)
