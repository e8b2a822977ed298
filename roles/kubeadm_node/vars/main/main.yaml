kubeadm_config_files: <%= kubeadmConfigFiles({ kubeadm_settings }) %>

kubeadm_is_upgrade: <%= facts.kubeadm.installed !== kubeadm_release %>
kubeadm_changes_driver: <%= kubeadm_state.driver !== kube_cgroup_driver %>

# The state to record after a join. A new server gets its settings from the ConfigMaps, which may be older than the inventory.
kubeadm_joined_state: >-
  <%= kubeadmJoinedState({ kubeadm_wanted, kubeadm_plan: vars.kubeadm_plan, hostvars }) %>

kubeadm_runtime_environment: >-
  <%= kubeadmRuntimeEnvironment({
    kubeadm_download_environment, extra_service_envs: vars.extra_service_envs, api_endpoint, kubeadm_node_ip, kube_networks
  }) %>
kubeadm_registry_files: "<%= container_runtime === 'containerd' ? kubeadmRegistryFiles(kubeadm_registries, vars.registry_files ?? []) : [] %>"
# Inputs for the cgroup_driver role.
cgroup_registries: <%= kubeadmContainerdRegistries(kubeadm_registries) %>
cgroup_runtime_files: [/etc/kubernetes/tsplay/runtime.env]
