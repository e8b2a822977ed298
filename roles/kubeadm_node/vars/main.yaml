kubeadm_config_files: <%= kubeadmConfigFiles({ kubeadm_settings }) %>
kubeadm_mounted_files: <%= kubeadmMountedFiles({ kubeadm_settings }) %>

kubeadm_upgrades: <%= facts.kubeadm.installed !== kubeadm_release %>
kubeadm_changes_driver: <%= kubeadm_state.driver !== kube_cgroup_driver %>
kubeadm_drains: <%= kubeadmDrains({ kubeadm_wanted, kubeadm_state, cluster_upgrade_drain, kubeadm_hosts }) %>
# The server that drains this node: another one, because the API server of this one may restart.
kubeadm_other_server: <%= kubeadm_answering.find(host => host !== inventory_hostname) ?? kubeadm_api_host %>

# What a node has once it has joined. A server gets the settings in the ConfigMaps, which may be older than the inventory.
kubeadm_joined_state: >-
  <%= kubeadmJoinedState({ kubeadm_wanted, kubeadm_plan: vars.kubeadm_plan, hostvars }) %>

kubeadm_planned_settings: >-
  <%= facts.kubeadm.installed === kubeadm_release ? [] : [{ name: 'release', before: facts.kubeadm.installed, after: kubeadm_release }] %>
