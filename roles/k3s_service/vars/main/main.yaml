# Stores the digest of the files that the running k3s has loaded, for comparison with the files on disk.
k3s_loaded_file: <%= k3s_config_dir %>/.tsplay-loaded
# Stores the previous release while an upgrade is unfinished.
k3s_left_file: <%= k3s_config_dir %>/.tsplay-left
k3s_previous_release: <%= vars.k3s_state?.previous_release ?? null %>
k3s_from_release: <%= k3s_previous_release ?? facts.k3s.installed %>
# k3s reads this file only when the node registers. Afterwards, labels and taints are changed through the API.
k3s_registration_file: 00-tsplay-registration.yaml
k3s_openrc: <%= facts.init === 'openrc' %>
k3s_is_airgap: <%= (vars.airgap_dir ?? null) !== null %>

# The address and port through which the node joins the cluster.
k3s_joined_at: >-
  <%= k3s_keeps_settings ? null : /^https:\/\/\[?(.+?)\]?:([0-9]+)$/.exec(vars.k3s_config?.server ?? '')?.slice(1) ?? null %>

k3s_env_file: >-
  <%= k3s_openrc ? k3s_config_dir + '/' + k3s_unit + '.env' : systemd_dir + '/' + k3s_unit + '.service.env' %>
# `read` marks the files that k3s reads only at startup, so that changing them requires a restart.
k3s_fixed_files:
  - { src: k3s.service.ejs, dest: '<%= systemd_dir %>/<%= k3s_unit %>.service', mode: '0644', read: true, used: '<%= !k3s_openrc %>' }
  - { src: openrc.ejs, dest: '/etc/init.d/<%= k3s_unit %>', mode: '0755', read: true, used: <%= k3s_openrc %> }
  - { src: logrotate.ejs, dest: '/etc/logrotate.d/<%= k3s_unit %>', mode: '0644', read: false, used: <%= k3s_openrc %> }
  - { src: environment.ejs, dest: <%= k3s_env_file %>, mode: '0600', read: true, used: true }
  - { src: registration.yaml.ejs, dest: '<%= k3s_config_dir %>/config.yaml.d/<%= k3s_registration_file %>', mode: '0600', read: false, used: true }
  - { src: psa.yaml.ejs, dest: <%= k3s_admission_file %>, mode: '0600', read: true, used: '<%= kube_is_server && k3s_pod_security !== null %>' }
k3s_files_record: <%= k3s_config_dir %>/.tsplay-files
k3s_extra_files: >-
  <%= Object.entries(k3s_files).map(([name, content]) => ({ src: 'file.ejs', dest: `${k3s_files_dir}/${name}`, mode: '0600', read: true, content })) %>
k3s_dropped_files: "<%= k3s_keeps_files ? [] : facts.k3s.files.filter(name => !Object.hasOwn(k3s_files, name)).map(name => `${k3s_files_dir}/${name}`) %>"
k3s_secret_templates: [environment.ejs, file.ejs]
k3s_service_files: <%= [...k3s_fixed_files.filter(file => file.used), ...k3s_extra_files] %>

# The kube-apiserver admission config, which sets the default Pod Security Standard for namespaces.
k3s_admission: <%= k3sAdmission({ k3s_pod_security }) %>

# The input of k3sDue: see lib/k3s/service/change.ts. upgrade.yaml sets k3s_keeps_files.
k3s_found:
  actual: <%= facts.k3s %>
  service: <%= vars.k3s_state %>
  release: <%= k3s_running %>
  files: <%= k3sOutdatedFiles(facts.k3s, kubeRestartReasons(hostvars[inventory_hostname], 'service'), vars.k3s_compared, k3s_release) %>
  unregistered: <%= k3s_is_unregistered %>
  rejoins: <%= !k3s_keeps_files && vars.k3s_rejoins === true %>
  started: <%= ansible_check_mode && vars.k3s_started_together?.changed === true %>
  runtime: "<%= k3s_keeps_files ? null : kubeRuntimeNeeds(hostvars[inventory_hostname]) %>"
k3s_wanted:
  host: <%= inventory_hostname %>
  release: <%= k3s_release %>
  settings: "<%= k3s_keeps_files ? null : vars.k3s_next_settings %>"
  creates: <%= inventory_hostname === (vars.k3s_source_server ?? k3s_first_server) && k3s_joined_at === null %>
  sharesEndpoint: <%= kube_is_server && !k3s_keeps_files && kube_endpoint_server === null %>
  etcd: <%= k3s_has_etcd %>
  withoutNetwork: <%= k3s_awaits_network %>
  flannelExternalIp: <%= !k3s_keeps_files && toBool(k3s_server_settings['flannel-external-ip'] ?? false) %>
  saves: <%= k3s_upgrade_snapshot %>
k3s_next_settings: >-
  <%= k3sNextSettings({ k3s_wanted_config: vars.k3s_config, k3s_registration, k3s_args, k3s_environment_given: k3s_environment, kube_own_facts }) %>
k3s_needs_change: <%= vars.k3s_due.change.action !== 'none' %>
# The former nodes of reinstalled hosts. A play without a phase has only the turn of the check.
k3s_joining_turn: <%= kube_planned_turn ?? kubeTurn(vars.kube_plan, 'check', inventory_hostname) %>
k3s_replaced_nodes: <%= k3s_joining_turn?.replaces ?? [] %>
# A node that has started before has a record of the files that it loaded.
k3s_is_first_start: <%= vars.k3s_state.loaded_digest === null %>
k3s_restart: <%= vars.k3s_due.start === 'restart' || vars.k3s_state.outdated %>

k3s_loaded_lines: "<%= [vars.k3s_state.loaded_digest, vars.k3s_state.ready ? 'ready' : null] %>"

# k3s keeps the cgroup drivers of its containerd and kubelet consistent, unless the user overrides one.
k3s_drivers_may_differ: >-
  <%= k3sDriversMayDiffer({
    container_runtime, cgroup_driver, kube_kubelet_driver, containerd_config_template: vars.containerd_config_template,
    containerd_config_extra: vars.containerd_config_extra
  }) %>
# Whether a running node, or one with a failed or interrupted upgrade, is switching to a different release.
k3s_changes_release: <%= k3sChangesRelease({ k3s_from_release, k3s_previous_release, k3s_release, facts }) %>

k3s_failure: >-
  <%= k3sFailure({
    k3s_unit, k3s_from_release, ansible_failed_result: vars.kube_failure, k3s_log_errors: vars.k3s_log_errors,
    k3s_rolled_back: vars.k3s_rolled_back, outcome: kubeRollbackLines(vars.kube_rollback, vars.k3s_due?.change ?? {})
  }) %>
