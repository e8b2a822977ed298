- include_role: { name: k3s_cluster, tasks_from: release }
  when: k3s_release_undecided

- name: Choose the node's address and interface
  import_role: { name: k3s_cluster, tasks_from: node-network }

- import_role: { name: k3s_cluster, tasks_from: check-runtime }

# A host that runs k3s is only checked by its facts, which makes a second run fast.
- include_tasks: look.yaml
  when: preflight_is_new

# Another runtime or cgroup driver would orphan the pods of a running k3s.
- include_role: { name: cgroup_driver, tasks_from: refuse }

- include_tasks: release.yaml
  when: preflight_downloads && !preflight_skip.includes('release')

# k3s unpacks its programs when it is first used: on a host where it has not, nothing is written for this.
- name: Run k3s check-config
  shell: |
    [ -e <%= quote(k3s_data_dir) %>/data/current ] || exit 0
    exec <%= quote(k3s_binary_path) %> check-config 2>&1
  timeout: 60
  check_mode: false
  changed_when: false
  failed_when: false
  when: preflight_check_config && facts.k3s.installed !== null
  register: preflight_config

- name: Check that this host can be a node
  k3s_preflight:
    identity: <%= preflight_identity %>
    others: <%= preflight_hosts.map(host => hostvars[host].preflight_identity) %>
    taken: <%= preflight_taken %>
    host: <%= preflight_host %>
    limits: <%= preflight_limits %>
    cluster: <%= preflight_cluster %>
    findings: <%= vars.preflight_look?.stdout_lines ?? [] %>
    check_config: <%= preflight_config.stdout ?? '' %>
    problems: <%= preflight_reported %>
    installer_variables: <%= Object.keys(extra_install_envs) %>
    skip: <%= preflight_skip %>
  register: preflight_result

- name: Report problems
  assert:
    that: preflight_result.problems.length === 0
    fail_msg: <%= preflight_result.problems.join('; ') %>

- name: Report warnings
  debug: { msg: <%= preflight_result.warnings %> }
  when: preflight_result.warnings.length > 0
