cgroup_runtime_name: "<%= kube_own_runtime ? 'the containerd of ' + kube_distribution : container_runtime %>"
cgroup_pause_image: >-
  <%= kubePauseImage({
    cgroup_containerd_file: vars.cgroup_containerd_file, cluster_pause_image: vars.cluster_pause_image, kube_runtime
  }) %>

# The command that queries the runtime, its stdout, and the parsed cgroup driver (empty if the runtime does not respond).
cgroup_query_argv: <%= kubeRuntimeQuery({ container_runtime, kube_runtime }) %>
cgroup_said: "<%= vars.cgroup_answer?.rc === 0 ? vars.cgroup_answer.stdout : '' %>"
cgroup_current_driver: <%= kubeRuntimeDriver({ container_runtime, cgroup_said }) %>
# The kubelet's cgroup driver, read through the Kubernetes API; empty if the request failed.
cgroup_current_kubelet_driver: <%= vars.cgroup_kubelet?.driver ?? '' %>

# The current and the wanted runtime are each docker, a socket path, or empty for the distribution's bundled runtime.
cgroup_runtime_probe_lines: <%= vars.cgroup_look?.stdout_lines ?? [] %>
cgroup_embedded_runtime_lines: <%= cgroup_runtime_probe_lines.filter(line => line.startsWith('runtime ')) %>
cgroup_current_runtime: <%= cgroup_runtime_probe_lines.find(line => line.startsWith('uses '))?.slice('uses '.length) ?? '' %>
cgroup_sockets: >-
  <%= [cgroup_current_runtime, kube_runtime_wanted].map(name => name.replace(/^unix:\/\//, '').replace(/^\/var\/run\//, '/run/')) %>
cgroup_runtime_changes: <%= kube_installed.service === 'active' && vars.cgroup_look?.rc === 0 && cgroup_sockets[0] !== cgroup_sockets[1] %>
cgroup_change_description: >-
  the <%= cgroup_runtime_changes ? 'runtime would change from ' + cgroup_runtime_names.join(' to ') : 'cgroup driver of ' + container_runtime + ' would change' %>
cgroup_runtime_names: <%= [cgroup_current_runtime, kube_runtime_wanted].map(name => name || kube_distribution + "'s own containerd") %>

# With cgroup_driver_postpones, the playbook applies new settings of a running node later, in turn with the other nodes.
cgroup_is_postponed: <%= vars.cgroup_driver_postpones === true && kube_installed.service === 'active' && (cgroup_runtime_changes || !kube_own_runtime) %>
cgroup_stops_pods: >-
  <%= cgroup_runtime_changes || (kube_installed.service === 'active' && !kube_own_runtime && !['', kube_cgroup_driver].includes(cgroup_current_driver)) %>

# Use `vars.`, because these variables are also in scope in preflight, which does not read the file.
cgroup_docker_now: <%= fromJson(vars.cgroup_docker_file.text?.trim() || '{}') %>
cgroup_docker_wanted: <%= kubeDockerConfig({ cgroup_docker_now, kube_cgroup_driver }) %>
cgroup_docker_text: <%= toJson(cgroup_docker_wanted, 2) + '\n' %>

cgroup_containerd_now: <%= vars.cgroup_containerd_file?.text ?? '' %>
cgroup_containerd_version: <%= vars.cgroup_containerd_program?.stdout ?? '' %>
cgroup_containerd_wanted: >-
  <%= kubeContainerdConfig({
    cgroup_containerd_now, kube_cgroup_driver, containerd_cni_bin_dir, containerd_cni_conf_dir, cgroup_pause_image,
    cgroup_registries: vars.cgroup_registries, cgroup_containerd_version
  }) %>

cgroup_crio_path: /etc/crio/crio.conf.d/99-tsplay-<%= kube_distribution %>.conf
cgroup_crio_current: <%= vars.cgroup_crio_file?.text ?? '' %>
cgroup_crio_wanted: >-
  <%= kubeCrioConfig({ cgroup_crio_current, kube_cgroup_driver, containerd_cni_bin_dir, containerd_cni_conf_dir, cgroup_pause_image }) %>
