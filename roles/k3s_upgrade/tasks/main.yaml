- name: Survey the cluster
  when: kube_cluster_info === null
  block:
    - include_role: { name: kube_cluster, tasks_from: ownership/ensure }

    - include_role: { name: kube_cluster, tasks_from: survey/ensure }

# Check for lost settings first. Otherwise the later checks would report the symptoms instead of the cause.
- name: Check that no setting of another installer is lost
  include_role: { name: k3s_cluster, tasks_from: adopt }
  when: k3s_may_lose_settings

# Each node checks this again in its turn, but by then others have changed.
- include_role: { name: k3s_cluster, tasks_from: check-args }
  when: "!k3s_keeps_settings && k3sSecretFlags(k3s_args).length > 0"

- name: Choose the version
  include_role: { name: k3s_cluster, tasks_from: release }
  when: k3s_release_undecided

- name: Read the tokens and the encryption state of a running server
  include_tasks: query-settings.yaml
  when: k3s_settings_host !== null

- name: Refuse to upgrade during a restore
  assert:
    code: restore
    that: facts.k3s.restoring !== true
    fail_msg: a restore is unfinished on <%= inventory_hostname %>
    remedies:
      - Repeat the same <%= tsplayCommand('restore') %> command before you change the version
      - If you have repaired the cluster in another way, delete <%= k3s_config_dir %>/.tsplay-restore
    quiet: true
  when: kube_is_server && k3s_running !== null && k3s_running !== k3s_release

- name: Check the settings of the snapshots
  include_tasks: snapshots.yaml
  when: kube_is_server && !k3s_keeps_settings

- name: Check that the new version accepts the CA
  include_tasks: chain.yaml
  when: kube_is_server && k3sBeginsCheckingChain(k3s_running, k3s_release)

# The plan itself is made once the hosts are prepared, when it is known which of them restart.
- name: Check the quorum and the version skew
  import_role: { name: kube_plan, tasks_from: decide }
  vars: { kube_request: "<%= k3sCheckRequest(kube_state, k3s_upgrade_hosts, hostvars) %>", kube_plan_stage: check }

- name: Validate the release and configuration changes
  k3s_upgrade_check:
    node: <%= k3s_upgrade_node %>
    place: { running: "<%= facts.k3s.service === 'active' %>", node_id: "<%= k3s_settings['with-node-id'] === true %>" }
    servers: "<%= [...k3s_server_releases, ...k3s_other_releases] %>"
    settings: "<%= kube_is_server && !k3s_keeps_settings ? vars.k3s_upgrade_settings : omit %>"
    encryption: <%= ['on', 'off'].find(state => state === k3s_secrets_encryption_state) ?? 'none' %>
    problems: "<%= [...inventory_hostname === k3s_upgrade_hosts[0] ? kube_plan.reasons ?? kube_plan.problems : [], ...k3s_token_problems] %>"
  register: k3s_upgrade_check

- name: Check what a disabled component takes with it
  include_tasks: components.yaml
  when: kube_is_server && facts.k3s.role === 'server' && k3s_server_role !== 'etcd' && k3s_disabling !== null

# k3s unpacks its programs into the data directory.
- name: Check the free space
  kube_space:
    datastore: <%= k3s_datastore_dir %>
    needs: [{ path: <%= k3s_bin_dir %>, mb: 100 }, { path: <%= k3s_data_dir %>, mb: 400 }, { path: <%= k3s_datastore_dir %>, copies: 2 }]
  when: k3s_running !== null && k3s_running !== k3s_release

- name: Show the upgrade warnings
  debug:
    msg: "<%= unique(ansible_play_hosts.flatMap(host => hostvars[host].k3s_upgrade_check?.warnings ?? [])) %>"
  run_once: true
  when: ansible_play_hosts.some(host => hostvars[host].k3s_upgrade_check?.warnings?.length > 0)
