- include_role: { name: kube_ownership, tasks_from: ensure }
  when: vars.kube_owner === undefined

# Check for lost settings first. Otherwise the later checks would report the symptoms instead of the cause.
- include_role: { name: k3s_adopt }
  when: k3s_may_lose_settings

- include_role: { name: k3s_cluster, tasks_from: release }
  when: k3s_release_undecided

# The running cluster is queried once, on one server, for all hosts.
- include_tasks: query-cluster.yaml
  when: k3s_api_host !== null

- include_role: { name: kube_volumes, tasks_from: joining }
  vars: { kube_volumes_host: <%= k3s_api_host %> }
  when: facts.k3s.cluster === null && k3s_seen_nodes[k3s_node_name] !== undefined

- include_tasks: query-settings.yaml
  when: k3s_settings_host !== null

- include_tasks: check-restore.yaml
  when: kube_is_server && k3s_running !== null && k3s_running !== k3s_release

- name: Validate the release and configuration changes
  k3s_upgrade_check:
    node: <%= k3s_upgrade_node %>
    place: <%= k3s_upgrade_membership %>
    servers: "<%= [...k3s_server_releases, ...k3s_other_releases] %>"
    settings: "<%= kube_is_server && !k3s_keeps_settings ? vars.k3s_upgrade_settings : omit %>"
    encryption: <%= ['on', 'off'].find(state => state === k3s_secrets_encryption_state) ?? 'none' %>
    problems: "<%= [...k3s_token_problems, ...k3s_unknown_releases] %>"
  register: k3s_upgrade_check

- name: Show the upgrade warnings
  debug:
    msg: "<%= unique(ansible_play_hosts.flatMap(host => hostvars[host].k3s_upgrade_check?.warnings ?? [])) %>"
  run_once: true
  when: ansible_play_hosts.some(host => hostvars[host].k3s_upgrade_check?.warnings?.length > 0)
