# Decides what tsplay's own table restricts on this host.
- name: Read the table that restricts sources
  inspect: { script: '[ ! -e "$1" ] || cat "$1"', argv: [<%= firewall_table_file %>] }
  register: firewall_table_now

- include_role: { name: kube_cluster, tasks_from: steps/ports }
  when: firewall_may_restrict || firewall_table_now.stdout !== ''

# A joining node follows the members.
- name: Record whether the overlay is closed
  set_fact:
    firewall_overlay: "<%= firewall_had.includes('overlay') ? 'closed' : firewall_is_exposed && kube_installed.role !== null ? 'open' : null %>"
  when: firewall_may_restrict || firewall_table_now.stdout !== ''

- name: Check that the lists can be enforced
  assert:
    code: unfit-host
    that: facts.init === 'systemd'
    fail_msg: <%= firewall_required[0] %> needs systemd, which loads its rules at boot
    setting: <%= firewall_required[0] %>
    remedies:
      - Remove it for this host, or set a list to [any], and restrict the ports in another firewall
    quiet: true
  when: firewall_required.length > 0 && (firewall_closes_more || kube_installed.role === null)

- include_tasks: table.yaml
  when: firewall_subjects.length > 0

- include_tasks: remove-restrictions.yaml
  when: firewall_subjects.length === 0 && firewall_table_now.stdout !== ''
