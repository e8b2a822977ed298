# Marks a node that this role has cordoned: others stay cordoned.
k3s_cordon_label: tsplay.dev/cordoned
# The boot that a run which reboots the cluster has caused here, until all hosts are done.
k3s_reboot_file: <%= k3s_config_dir %>/.tsplay-rebooted
# Not a host that was rebooted by the run that this one continues.
k3s_maintenance_due: <%= vars.kube_patch?.due ?? (facts.uptime_s >= min_uptime && (vars.k3s_rebooted_before?.stdout ?? '').trim() === '') %>
# In patch.yaml, only if the updates need it.
k3s_should_reboot: <%= k3s_maintenance_due && vars.kube_patch_reboot?.stdout !== '' %>
# Another server, if there is one: the API of this host is down while it reboots.
k3s_other_api_host: <%= k3s_answering.find(host => host !== inventory_hostname) ?? inventory_hostname %>
k3s_cordoned_by_us: >-
  <%= k3s_known_node?.metadata.labels?.[k3s_cordon_label] !== undefined %>
k3s_cordoned_by_others: >-
  <%= k3s_known_node?.spec?.unschedulable === true && !k3s_cordoned_by_us %>
