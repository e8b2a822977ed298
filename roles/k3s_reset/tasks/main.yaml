- name: Check what to keep and what else to remove
  import_tasks: switches.yaml

- name: Refuse a host with another Kubernetes distribution
  fail:
    code: other-distribution
    msg: this host has <%= kube_other_distribution %>, so it is not reset
    setting: distribution
    remedies:
      - { text: Set in the inventory, lines: ["distribution: <%= kube_other_distribution %>"] }
  when: kube_other_distribution !== null

- name: Remove the virtual address of the API
  include_role: { name: api_vip, tasks_from: remove }
  when: facts.api_vip === true

- name: Remove the timer of the backups
  include_role: { name: k3s_backup, tasks_from: sqlite/remove-timer }
  when: facts.k3s.backup_timer === true

- name: Look for k3s on the host
  k3s_reset_script: { action: look, inputs: <%= k3s_reset_inputs %> }
  check_mode: false
  changed_when: false
  register: k3s_reset_scan

- name: Check that the host was identified, and show its volumes
  include_role: { name: kube_remove, tasks_from: reset/wiping }
  when: k3s_reset_has_work

- name: Remove the login user's kubeconfig
  import_tasks: user.yaml
  when: "!k3s_reset_keep.includes('user')"

- name: End k3s without a graceful shutdown
  script: kill.sh <%= k3sResetServices({ k3s_reset_owned_items }).map(quote).join(' ') %>
  changed_when: false
  when: vars.k3s_reset_kills === true && k3s_reset_has_work && facts.init === 'systemd' && !ansible_check_mode

- name: Stop k3s
  service: { name: <%= item %>, state: stopped, enabled: false, timeout: <%= k3s_stop_timeout %> }
  loop: <%= k3sResetServices({ k3s_reset_owned_items }) %>
  when: k3s_reset_has_work

- include_tasks: backups.yaml
  when: k3s_reset_has_work

- name: Remove the pods from an external container runtime
  import_role: { name: k3s_cluster, tasks_from: pods }
  when: k3s_reset_has_work && !k3s_reset_has_other_kubelet

- name: Delete k3s with its containers, configuration, certificates, datastore and local volumes
  vars: { tsplay_changes: ['delete k3s with its containers, configuration, certificates, datastore and local volumes'] }
  k3s_reset_script: { action: remove, inputs: <%= k3s_reset_inputs %> }
  when: k3s_reset_has_work
  register: k3s_reset_result

- name: Remove the rules of the firewall
  import_role: { name: firewall, tasks_from: remove }
  when: "!k3s_reset_keep.includes('firewall')"

- name: Check that nothing is left
  assert:
    code: reset-incomplete
    that: k3s_reset_leftovers.length === 0
    fail_msg: "not removed from this host: <%= k3sResetRest({ k3s_reset_leftovers }) %>"
    remedies:
      - { text: "Stop what uses these, and try again", repeat: true }
  when: k3s_reset_has_work && !ansible_check_mode

- name: List the kept items that k3s does not own
  debug: { msg: "not removed: <%= k3s_reset_unowned_items.join(', ') %>. To remove an item, add its first word to k3s_reset_also" }
  when: k3s_reset_unowned_items.length > 0
