- include_role: { name: kube_cluster, tasks_from: survey/ensure }
  when: kube_cluster_info === null

- include_role: { name: kube_cluster, tasks_from: steps/status }

- name: Look for causes of problems
  kube_probe: "<%= { ...kube_etcd_access, ...kube_status_node, timeout: 5 * cluster_timeout_factor } %>"
  register: kube_probed

- include_role: { name: preflight, tasks_from: reach }
  vars: { preflight_reached: <%= Object.keys(kube_status_targets) %>, preflight_reached_endpoint: <%= kube_status_other_server %> }
  when: kube_status_peers.length > 1 && kube_status_peers.includes(inventory_hostname)

- name: Query the cluster
  kube_workloads: <%= kube_status_request %>
  when: inventory_hostname === kube_status_first_server
  register: kube_status_query

- name: Query the other servers
  kube_workloads: <%= kube_status_request %>
  when: kube_status_running.includes(inventory_hostname) && hostvars[kube_status_first_server].kube_status_query.items === null
  register: kube_status_retry

# The survey may have met an election of etcd.
- include_role: { name: kube_cluster, tasks_from: survey/api }
  when: kube_status_is_partial

- name: Look for failed charts
  kube_failed_charts: { controller: "<%= kube_distribution === 'k3s' %>", kubectl: <%= kube_kubectl %>, timeout: <%= 10 * cluster_timeout_factor %> }
  failed_when: false
  when: inventory_hostname === kube_status_answered
  register: kube_status_charts

# These reads are prefetched while the charts are read.
- name: Read the cgroup drivers
  include_role: { name: cgroup_driver, tasks_from: effective.yaml }
  vars: { cgroup_asked_host: <%= kube_status_answered ?? inventory_hostname %>, cgroup_kubelet_retries: 0 }
  when: kube_status_is_node

- name: Look for values that Traefik ignores
  kube_traefik_info: { kubectl: <%= kube_kubectl %>, timeout: <%= 10 * cluster_timeout_factor %> }
  failed_when: false
  when: inventory_hostname === kube_status_answered && kube_distribution === 'k3s' && kube_status_charts.configured?.includes('traefik') !== false
  register: kube_status_traefik

- include_role: { name: kube_cluster, tasks_from: steps/members }

- include_role: { name: firewall, tasks_from: status }
  vars: { firewall_checks_lists: <%= kube_status_is_node %> }

- include_role: { name: kube_cluster, tasks_from: volumes/awaited }
  vars: { kube_volumes_host: <%= kube_status_answered %>, kube_awaited_claims: <%= kube_status_waits %> }
  when: kube_status_waits.length > 0

- include_role: { name: kube_plan, tasks_from: members/read-leaving }
  vars: { kube_leaving_reader: <%= kube_status_answered %> }
  when: kube_status_answered !== null && !kube_status_is_partial

- name: Compare the cluster with the inventory
  kube_status:
    cluster: <%= cluster_context %>
    distribution: <%= kube_distribution %>
    hosts: <%= kube_status_hosts %>
    others: <%= kube_inventory_hosts.filter(host => !ansible_play_hosts.includes(host.name)) %>
    silent: <%= kubeSilentHosts(kube_nodes, hostvars) %>
    spare: <%= kube_spare %>
    halfway: <%= kubeHalfwayHosts(kube_state) %>
    spare_pools: <%= kubeSparePools(kube_declared_sizes, groups, kube_spare.filter(host => kube_state.hosts[host])) %>
    problems:
      pool-size: <%= vars.kube_pools?.kept ?? [] %>
      control-plane: <%= kube_status_members.problems ?? [] %>
      network-policy: <%= kube_status_members.policies ?? [] %>
      unenforced-list: <%= kubeUnenforcedLists(ansible_play_hosts, hostvars) %>
      lost-volume: <%= kubeLostClaims(ansible_play_hosts, hostvars, kube_status_waits, vars.kube_awaited_volumes) %>
      api: "<%= kube_status_is_partial ? ['the members of the cluster could not be read: check the status again'] : [] %>"
      unfinished-removal: <%= kubeUnfinishedRemovals(vars.kube_leaving_record?.json ?? '', kube_known_nodes, kube_inventory_hosts) %>
      chart: <%= kube_status_chart_problems %>
      scheduled-backup: <%= [...kube_status_schedules.problems, ...vars.kube_status_risks?.['scheduled-backup'] ?? []] %>
    backup_age: <%= kube_status_schedules.age %>
    warnings:
      control-plane: <%= kube_status_members.warnings ?? [] %>
      agent-token: <%= vars.kube_status_risks?.['agent-token'] ?? [] %>
      retired-token: <%= vars.kube_status_risks?.['retired-token'] ?? [] %>
      plain-secrets: <%= vars.kube_status_risks?.['plain-secrets'] ?? [] %>
      scheduled-backup: <%= kube_status_schedules.warnings %>
      open-overlay: <%= kubeFirewallWarnings(ansible_play_hosts, hostvars) %>
    items: <%= kube_status_items %>
    asked: <%= kube_servers.some(host => ansible_play_hosts_all.includes(host)) %>
    node_subnets: <%= kube_networks.node_subnets %>
    agentless: <%= kube_status_members.agentless ?? [] %>
    voters: <%= kube_status_members.voters ?? {} %>
    zones: { label: <%= cluster_zone_label %>, etcd: <%= kube_etcd_zones %> }
    etcd: <%= kube_has_etcd %>
    members: <%= kube_etcd_servers %>
    answered: <%= kube_status_answered %>
    assessment: "<%= kube_status_is_partial ? omit : kubeAssessment(kube_spec, kube_state) %>"
    backup: <%= kubeNewestBackup(kube_backups_dir, kube_nodes, hostvars) %>
    snapshot: <%= vars.kube_status_snapshot ?? omit %>
    endpoint: "<%= kube_distribution === 'kubeadm' ? kube_endpoint_server ?? api_endpoint : null %>"
    inventories: <%= ansible_inventory_sources %>
    timeout: <%= 120 * cluster_timeout_factor %>
    min_days: <%= min_days %>
    database: <%= kube_external_database %>
  register: kube_status_result

- name: Write the status as JSON
  copy: { content: "<%= toJson(kube_status_result.status, 2) + '\\n' %>", dest: <%= kubeControllerPath(status_file) %>, mode: '0600' }
  delegate_to: localhost
  become: false
  run_once: true
  check_mode: false
  changed_when: false
  diff: false
  when: status_file !== null

- name: Show the status
  debug: { msg: <%= kube_status_result.lines %> }
  run_once: true
  when: "!vars.tsplay_result"

- name: Set the result of the command
  set_summary: { title: Result, lines: <%= kube_status_result.lines %>, rows: <%= kube_status_result.rows %>, data: <%= kube_status_result.status %> }
  when: vars.tsplay_result === true

- name: Check that there are no problems
  assert:
    code: unhealthy
    that: kube_status_result.status.problems.length === 0
    fail_msg: "<%= vars.tsplay_result ? 'the cluster has problems' : kube_status_result.status.problems.join('; ') %>"
    quiet: true
  run_once: true
  when: strict
