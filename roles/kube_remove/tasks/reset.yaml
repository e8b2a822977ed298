- name: Find out which cluster owns each host
  include_role: { name: kube_cluster, tasks_from: ownership }
  vars: { kube_configures: false }
  when: vars.kube_owner === undefined

# The remaining servers decide whether a host is still needed, so they are asked even if a server of this run answers.
# Settings may need the facts of a server that is down. That counts as no answer.
- name: Ask the servers for the nodes of the cluster
  import_role: { name: kube_cluster, tasks_from: survey/read }
  vars:
    kube_is_first_survey: true
    kube_outside_servers: <%= kube_api_servers.filter(host => !ansible_play_hosts_all.includes(host)) %>
  ignore_errors: true

- name: Find the local volumes on the host
  include_role: { name: kube_cluster, tasks_from: volumes/directories }
  when: kube_owner.state !== 'unreachable'

- import_role: { name: kube_backup, tasks_from: on-server }

- name: Read the volumes of the cluster
  kube_volumes: { kubectl: <%= kube_kubectl %>, timeout: <%= 30 * cluster_timeout_factor %> }
  delegate_to: <%= kube_answers.findLast(({ item }) => item)?.host ?? kube_api_host ?? inventory_hostname %>
  run_once: true
  failed_when: false
  when: kube_api_host !== null
  register: kube_volume_list

# The rule is lib/plan/rules/reset.ts.
- name: Refuse a reset that harms the remaining nodes or another cluster
  import_role: { name: kube_plan, tasks_from: make }
  vars:
    kube_request: <%= kubeResetRequest(kube_state, ansible_play_hosts_all, hostvars, kube_reset_options) %>
    kube_reset_options:
      foreign: <%= kube_foreign_nodes %>
      externalDatabase: <%= Boolean(vars.ansible_limit) && vars.kube_external_database === true %>
      force: <%= toBool(vars.kube_reset_force ?? vars.force ?? false) %>

- name: Name the volumes of the hosts
  set_fact: { kube_reset_volumes: "<%= kubeResetVolumes(kube_state, ansible_play_hosts_all, hostvars, kube_volume_list.volumes) %>" }
  run_once: true
