# Marks a node that this role has cordoned. Nodes cordoned by someone else are never uncordoned.
k3s_cordon_label: tsplay.dev/cordoned
# Records the boot ID after this host's reboot. The file is kept until all hosts have been rebooted.
k3s_reboot_file: <%= k3s_config_dir %>/.tsplay-rebooted
# Whether the host is due for maintenance. A host that an interrupted run has already rebooted is not rebooted again.
k3s_maintenance_due: <%= vars.kube_patch?.due ?? (facts.uptime_s >= min_uptime && (vars.k3s_rebooted_before?.stdout ?? '').trim() === '') %>
# patch.yaml reboots a host only if its updates require it.
k3s_should_reboot: <%= k3s_maintenance_due && vars.kube_patch_reboot?.stdout !== '' %>
# Prefer another server, because the API of this host is down while it reboots.
k3s_other_api_host: <%= k3s_answering.find(host => host !== inventory_hostname) ?? inventory_hostname %>
k3s_cordoned_by_us: >-
  <%= k3s_known_node?.metadata.labels?.[k3s_cordon_label] !== undefined %>
k3s_cordoned_by_others: >-
  <%= k3s_known_node?.spec?.unschedulable === true && !k3s_cordoned_by_us %>
