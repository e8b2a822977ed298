- name: Query the host
  script: probe.sh <%= quote(k3s_binary_path) %> <%= quote(k3s_data_dir) %>
  timeout: 30
  check_mode: false
  changed_when: false
  register: k3s_look

- name: Compare the files with what the running k3s has read
  include_role: { name: k3s_service, tasks_from: loaded.yaml }
  vars: { k3s_config: {}, k3s_release_path: <%= k3s_binary_path %> }

- name: Query the cluster
  command: &ask
    argv: [<%= k3s_binary_path %>, kubectl, get, 'nodes,pods', --all-namespaces, -o, json, --request-timeout=10s]
  timeout: 30
  check_mode: false
  changed_when: false
  failed_when: false
  when: inventory_hostname === k3s_status_first
  register: k3s_says

- name: Query the other servers
  command: *ask
  timeout: 30
  check_mode: false
  changed_when: false
  failed_when: false
  when: k3s_status_running.includes(inventory_hostname) && hostvars[k3s_status_first].k3s_says.rc !== 0
  register: k3s_says_too

- name: Read the members of etcd that are not nodes
  k3s_cluster_info: { kubectl: <%= k3s_kubectl %>, port: <%= k3s_listen_port %>, agentless: true, timeout: 10 }
  delegate_to: <%= k3s_api_servers.find(host => k3s_status_running.includes(host)) ?? k3s_kubectl_host %>
  run_once: true
  when: k3s_has_agentless_members && k3s_status_answered !== null
  register: k3s_status_members

- name: Read the cgroup drivers
  include_role: { name: cgroup_driver, tasks_from: effective.yaml }
  vars: { cgroup_asked_host: <%= k3s_status_answered ?? inventory_hostname %>, cgroup_kubelet_retries: 0 }
  when: k3s_status_is_node

- name: Compare the cluster with the inventory
  k3s_status:
    cluster: <%= cluster_context %>
    hosts: <%= k3s_status_hosts %>
    others: <%= k3sInventoryHosts({ k3s_nodes, k3s_servers, hostvars, k3s_addresses }).filter(host => !ansible_play_hosts_all.includes(host.name)) %>
    problems: <%= vars.k3s_pools?.problems ?? [] %>
    said: <%= k3s_status_said %>
    asked: <%= k3s_servers.some(host => ansible_play_hosts_all.includes(host)) %>
    agentless: <%= k3s_status_members.agentless ?? [] %>
    etcd: <%= k3s_has_etcd %>
    min_days: <%= min_days %>
    database: <%= k3s_external_database %>
  register: k3s_state

- name: Write the status as JSON
  copy: { content: "<%= toJson(k3s_state.status, 2) + '\\n' %>", dest: <%= status_file %>, mode: '0600' }
  delegate_to: localhost
  become: false
  run_once: true
  check_mode: false
  changed_when: false
  diff: false
  when: status_file !== null

- name: Show the status
  debug: { msg: <%= k3s_state.lines %> }
  run_once: true

- name: Check that there are no problems
  assert:
    that: k3s_state.status.problems.length === 0
    fail_msg: <%= k3s_state.status.problems.join('; ') %>
    quiet: true
  run_once: true
  when: strict
