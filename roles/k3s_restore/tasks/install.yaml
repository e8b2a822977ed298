# Makes a prepared host a stopped server without data. The restore then treats it like any other.
- name: Switch to the k3s release of the data
  file: { path: <%= k3s_binary_path %>, src: '<%= k3s_binary_path %>-<%= k3s_new_release %>', state: hard, force: true }

- name: Create the directories of the server
  file: { path: <%= item.path %>, state: directory, mode: <%= item.mode %> }
  loop: [{ path: <%= k3s_config_dir %>, mode: '0755' }, { path: <%= k3s_data_dir %>, mode: '0755' }, { path: <%= k3s_data_dir %>/server, mode: '0700' }]

# k3s_power updates only a record that exists.
- name: Record that k3s has loaded no files yet
  copy: { content: "none\n", dest: <%= k3s_config_dir %>/.tsplay-loaded, mode: '0600' }

- include_role: { name: k3s_cluster, tasks_from: node-network }

- name: Write config.yaml and the service files
  include_role: { name: k3s_service, tasks_from: configure }
  vars: { k3s_config: <%= k3s_new_config %> }

- include_role: { name: k3s_service, tasks_from: scripts }

- name: Load the new service
  systemd: { daemon_reload: true }
  when: facts.init === 'systemd'

- name: Refresh the k3s facts
  setup: { gather_subset: ['!all', '!min', k3s], gather_timeout: <%= cluster_facts_timeout %> }
