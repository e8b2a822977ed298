# What the running process has loaded; compared with what stands on the disk.
k3s_loaded_file: <%= k3s_config_dir %>/.tsplay-loaded
# The release that an upgrade which has not come to its end set out from, and where that is written.
k3s_left_file: <%= k3s_config_dir %>/.tsplay-left
k3s_left_release: <%= vars.k3s_loaded?.stdout_lines?.[4] ?? null %>
k3s_from_release: <%= k3s_left_release ?? facts.k3s.installed %>
# Read at the registration of the node alone; later, the API is where they are changed.
k3s_registration_file: 00-tsplay-registration.yaml
# Whether it runs, and starts with the host.
k3s_runs_by:
  openrc: rc-service <%= k3s_unit %> status >/dev/null && [ -e /etc/runlevels/default/<%= k3s_unit %> ]
  systemd: >-
    systemctl show -p ActiveState,UnitFileState <%= k3s_unit %> |
    { read -r active; read -r enabled; [ "$active" = ActiveState=active ] &&
    case $enabled in *=enabled* | *=static | *=indirect | *=alias | *=generated) ;; *) false ;; esac; }
k3s_openrc: <%= facts.init === 'openrc' %>
k3s_folder_given: <%= (vars.airgap_dir ?? null) !== null %>

# Address and port of the cluster that the node joins.
k3s_joined_at: <%= /^https:\/\/\[?(.+?)\]?:([0-9]+)$/.exec(k3s_config.server ?? '')?.slice(1) ?? null %>

k3s_env_file: >-
  <%= k3s_openrc ? k3s_config_dir + '/' + k3s_unit + '.env' : systemd_dir + '/' + k3s_unit + '.service.env' %>
# `read`: k3s knows it only after a restart.
k3s_service_files: <%= k3sServiceFiles(vars) %>
k3s_registration: <%= k3sRegistration(vars) %>
# A node may not give itself labels of kubernetes.io and k8s.io but for these: it would not start. The API gives it the others.
k3s_labels: <%= k3sLabels(vars) %>

# kube-apiserver's admission configuration: the Pod Security Standard of namespaces that name none.
k3s_admission: <%= k3sAdmission(vars) %>

# A secret of the user's own in the configuration is not known by name: then its text is not shown at all.
k3s_config_secret: <%= k3sConfigSecret(vars) %>

# Also where only loaded.yaml is used, by roles that change files themselves.
k3s_restart: <%= k3sRestart(vars) %>
k3s_starts: <%= k3s_restart || vars.k3s_started_early === true || k3s_loaded.stdout_lines[3] !== 'running' %>
# k3s keeps its own containerd and kubelet in step, unless it is told otherwise.
k3s_drivers_may_differ: <%= k3sDriversMayDiffer(vars) %>
# A node that runs one release, or ran it until an upgrade failed or was cut, and shall run another.
k3s_changes_release: <%= k3sChangesRelease(vars) %>
k3s_drains: <%= k3sDrains(vars) %>
# The first servers of a cluster may have no API that could be asked yet.
k3s_can_ask: <%= k3sCanAsk(vars) %>

k3s_failure: <%= k3sFailure(vars) %>
