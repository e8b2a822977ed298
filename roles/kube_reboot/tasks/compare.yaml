- include_role: { name: kube_cluster, tasks_from: survey/api }
  when: kube_cluster_info === null && !kube_reboots_member

- name: Check that the cluster is up and the node is registered
  assert:
    code: "<%= kube_api_host === null ? 'api' : 'unregistered' %>"
    that: kube_api_host !== null && (kube_known_node !== null || !kube_is_node || kube_installed.role === null)
    fail_msg: "<%= kube_api_host === null ? kube_no_answer : 'the cluster has no node ' + kube_node_name %>"
    remedies:
      - "<%= kube_api_host === null ? { text: 'Find the cause', command: 'status' } : { text: 'Join it', command: 'cluster' } %>"
    quiet: true
  vars: { kube_no_answer: 'no API server is reachable: a reboot could stop the rest of the cluster' }
  any_errors_fatal: true
  when: "!kube_reboots_member"

# A record older than twelve hours is ignored.
- name: Check whether an interrupted run has rebooted the host
  inspect: { script: '[ "$(cat "$1" 2>/dev/null)" != "$(cat /proc/sys/kernel/random/boot_id)" ] || find "$1" -mmin -720', argv: [<%= kube_reboot_file %>] }
  register: kube_rebooted

- name: Decide whether the host reboots
  set_fact: { kube_reboot_change: "<%= kubeRebootChange(inventory_hostname, kube_reboots_member ? null : kube_known_node, kube_reboot_found) %>" }
  vars:
    kube_reboot_found:
      installed: <%= kube_installed.role !== null %>
      member: <%= kube_reboots_member %>
      rebooted: <%= kube_rebooted.stdout !== '' %>
      due: <%= facts.uptime_s >= min_uptime %>
      updates: <%= kube_updates %>
      drain: <%= drain %>
