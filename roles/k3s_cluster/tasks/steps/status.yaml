- name: Query the host
  inspect: { src: status.sh, argv: "<%= [k3s_binary_path, k3s_data_dir, ...k3s_units] %>" }
  environment: { TIMEOUT_FACTOR: <%= cluster_timeout_factor %> }
  timeout: <%= 30 * cluster_timeout_factor %>
  register: kube_status_probe

- name: Check for configuration changes since k3s started
  include_role: { name: k3s_service, tasks_from: state }
  vars: { k3s_config: {}, k3s_release_path: <%= k3s_binary_path %> }

- name: Store the configuration digests
  set_fact: { kube_digests: "<%= k3s_state.digest ? [k3s_state.digest, k3s_state.loaded_digest ?? 'nothing'] : [] %>" }

- name: Read the recent errors of k3s
  k3s_log: { unit: <%= k3s_unit %>, since: <%= facts.time.epoch - 300 %> }
  register: kube_status_log

- name: Compare the cache of Secrets with the datastore
  k3s_stalled_cache: { unit: <%= k3s_unit %>, kubectl: <%= kube_kubectl %>, timeout: <%= 10 * cluster_timeout_factor %> }
  when: kube_answering.includes(inventory_hostname)
  register: kube_status_cache

- name: Look for a replaced token that is in use again
  inspect: { src: retired-token.sh, argv: ['<%= k3s_data_dir %>/server'] }
  when: facts.k3s.role === 'server'
  register: k3s_retired_token

- include_role: { name: k3s_cluster, tasks_from: s3/status }
  when: facts.k3s.datastore === 'etcd' && facts.k3s.settings['etcd-s3'] === true && kube_answering.length > 0

- name: Check the scheduled backups
  kube_schedule_state: >-
    <%= { ...k3sScheduleSource(facts.k3s, k3s_timer_settings), ...(vars.k3s_upload_failure && { copy_failure: vars.k3s_upload_failure }) } %>
  when: facts.k3s.role === 'server' && ['etcd', 'sqlite'].includes(facts.k3s.datastore)
  register: kube_status_backups
