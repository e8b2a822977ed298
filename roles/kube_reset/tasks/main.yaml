- include_role: { name: kube_ownership }
  vars: { kube_configures: false }
  when: vars.kube_owner === undefined

- name: Gather facts
  setup: { gather_timeout: <%= cluster_facts_timeout %> }
  when: kube_owner.state !== 'unreachable' && kube_own_facts === null

# The remaining servers decide whether a host is still needed, so they are asked even if a server of this run answers.
# Settings may need the facts of a server that is down. That counts as no answer.
- import_role: { name: kube_remove, tasks_from: query-nodes }
  vars: { kube_outside_servers: "<%= kube_api_servers.filter(host => !ansible_play_hosts_all.includes(host)) %>" }
  ignore_errors: true

- include_role: { name: kube_volumes, tasks_from: directories }
  when: kube_owner.state !== 'unreachable'

- name: Read the volumes of the cluster
  kube_volumes: { kubectl: <%= kube_kubectl %>, timeout: <%= 30 * cluster_timeout_factor %> }
  delegate_to: <%= kube_reset_answers.at(-1)?.host ?? inventory_hostname %>
  run_once: true
  failed_when: false
  when: kube_reset_answers.length > 0
  register: kube_volume_list

- name: Check that the hosts are safe to reset
  kube_reset_plan:
    answers: <%= kube_reset_answers %>
    hosts: <%= kubeInventoryHosts({ kube_nodes, kube_servers, hostvars, kube_addresses, kube_distribution }) %>
    wiped: "<%= Object.fromEntries(ansible_play_hosts_all.map(host => [host, hostvars[host].kube_volume_directories?.stdout_lines ?? []])) %>"
    foreign: <%= kube_foreign_nodes %>
    volumes: <%= kube_volume_list.volumes ?? omit %>
    external_database: <%= Boolean(vars.ansible_limit) && vars.kube_external_database %>
    force: <%= toBool(vars.kube_reset_force ?? vars.force ?? false) %>
  run_once: true
  register: kube_reset_plan
