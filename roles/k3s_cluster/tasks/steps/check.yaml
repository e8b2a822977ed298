- include_role: { name: k3s_cluster, tasks_from: release }
  when: k3s_release_undecided

- include_role: { name: k3s_cluster, tasks_from: node-network }

- include_role: { name: k3s_cluster, tasks_from: check-runtime }

- include_role: { name: k3s_service, tasks_from: binary/pause-image }
  when: (vars.airgap_dir ?? null) !== null && ['containerd', 'crio'].includes(container_runtime)

# Runs once, on the controller. If the download server is unreachable from there, a missing release fails later, at download.
- name: Check that the release exists
  uri:
    url: <%= k3s_release_sums %>
    method: HEAD
    status_code: [200, 404]
    timeout: <%= 10 * cluster_timeout_factor %>
  delegate_to: localhost
  become: false
  run_once: true
  check_mode: false
  changed_when: false
  failed_when: false
  vars:
    k3s_release_sums: "<%= k3sReleaseUrl({ k3s_release, k3s_mirror: vars.k3s_mirror }) %>/sha256sum-<%= facts.arch %>.txt"
  when:
    - k3s_release !== null && (vars.airgap_dir ?? null) === null && !preflight_skip.includes('release')
    - preflight_hosts.some(host => hostvars[host].facts.k3s.installed !== hostvars[host].k3s_release)
  register: k3s_release_found

# k3s unpacks its bundled programs on first use. Skip hosts where it has not done so, so that this check writes nothing.
- name: Run k3s check-config
  shell: |
    [ -e <%= quote(k3s_data_dir) %>/data/current ] || exit 0
    exec <%= quote(k3s_binary_path) %> check-config 2>&1
  timeout: <%= 60 * cluster_timeout_factor %>
  check_mode: false
  changed_when: false
  failed_when: false
  when: preflight_check_config && facts.k3s.installed !== null
  register: k3s_config_checked

- name: Check the settings of k3s
  k3s_settings_check:
    release: <%= k3s_release %>
    missing_at: "<%= k3s_release_found.status === 404 ? k3sReleaseUrl({ k3s_release, k3s_mirror: vars.k3s_mirror }) : null %>"
    files: <%= Object.keys(k3s_files) %>
    installer_variables: <%= Object.keys(extra_install_envs) %>
    check_config: <%= k3s_config_checked.stdout ?? '' %>
    runtime_problems: <%= k3s_runtime_check.problems %>
    network_problem: "<%= kube_found_addresses[inventory_hostname]?.problem ? null : vars.k3s_node_network?.problem ?? null %>"
  register: kube_check
