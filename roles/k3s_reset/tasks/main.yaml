- import_tasks: switches.yaml

- name: Refuse a host with another Kubernetes distribution
  fail:
    msg: this host has <%= kube_other_distribution %>, so it is not reset
    setting: distribution
    remedies:
      - { text: Set in the inventory, lines: ["distribution: <%= kube_other_distribution %>"] }
  when: kube_other_distribution !== null

- include_role: { name: api_vip, tasks_from: remove }
  when: facts.api_vip === true

- include_role: { name: k3s_sqlite, tasks_from: remove-timer }
  when: facts.k3s.backup_timer === true

- name: Look for k3s on the host
  script: host.sh look <%= k3s_reset_arguments %>
  check_mode: false
  changed_when: false
  register: k3s_reset_scan

- include_role: { name: kube_reset, tasks_from: wiping }
  when: k3s_reset_owned_items.length > 0

- import_tasks: user.yaml
  when: "!k3s_reset_keep.includes('user')"

- name: Stop k3s
  service: { name: <%= item %>, state: stopped, enabled: false, timeout: <%= k3s_stop_timeout %> }
  loop: <%= k3sResetServices({ k3s_reset_owned_items }) %>
  when: k3s_reset_owned_items.length > 0

- import_role: { name: k3s_cluster, tasks_from: pods }
  when: k3s_reset_owned_items.length > 0 && !k3s_reset_unowned_items.some(item => item.startsWith('kubelet '))

- name: Delete k3s with its containers, configuration, certificates, datastore and local volumes
  script: host.sh remove <%= k3s_reset_arguments %>
  when: k3s_reset_owned_items.length > 0
  register: k3s_reset_result

- import_role: { name: firewall, tasks_from: remove }
  when: "!k3s_reset_keep.includes('firewall')"

- name: Check that nothing is left
  assert:
    that: k3s_reset_leftovers.length === 0
    fail_msg: "not removed from this host: <%= k3sResetRest({ k3s_reset_leftovers }) %>"
    remedies:
      - { text: "Stop what uses these, and try again", repeat: true }
  when: k3s_reset_owned_items.length > 0 && !ansible_check_mode

- name: List the kept items that k3s does not own
  debug: { msg: "not removed: <%= k3s_reset_unowned_items.join(', ') %>. To remove an item, add its first word to k3s_reset_also" }
  when: k3s_reset_unowned_items.length > 0
