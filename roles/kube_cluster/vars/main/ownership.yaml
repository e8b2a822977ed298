kube_known_installation: <%= kubeInstallationIn(vars.kube_fresh_facts) %>
kube_unread_servers: <%= kube_servers.filter(host => !ansible_play_hosts_all.includes(host)) %>
kube_api_names: <%= [...Object.values(kube_server_names).flat(), api_endpoint] %>
# kube_api_names may need facts, so it is only evaluated if no server could be read.
kube_found_cluster: >-
  <%= kubeFindCluster({ kube_distribution, kube_servers, hostvars, kube_api_names: kube_has_read_server ? [] : vars.kube_api_names }) %>
kube_has_read_server: <%= kube_servers.some(host => hostvars[host].kube_installation?.k3s !== undefined) %>
kube_is_foreign: <%= ['other', 'unreadable'].includes(vars.kube_owner.state) %>
# An agent whose servers were lost has the CA of the backup. A snapshot shows no CA, so its token and the address of a server count too.
kube_awaits_restore: >-
  <%= !kube_is_server && (kube_has_backup_ca || kube_has_token_ca || (vars.kube_owner.state === 'other' && kubeJoins(vars.kube_installation, kube_distribution, kube_api_names))) %>
kube_has_backup_ca: <%= typeof vars.backup === 'string' && kubeHasBackupCa(kubeOptionPath(vars.backup, vars.inventory_dir), [inventory_hostname], hostvars) %>
kube_has_token_ca: >-
  <%= typeof vars.snapshot_token_file === 'string' && kubeHasTokenCa(kubeOptionPath(vars.snapshot_token_file, vars.inventory_dir), vars.kube_owner.cluster) %>
kube_keeps_etcd: <%= kube_distribution === 'kubeadm' && vars.kube_external_database && !vars.kubeadm_has_etcd_hosts %>
kube_remaining_data: "<%= [...kube_reset_report.remaining, ...(kube_keeps_etcd ? ['the external etcd'] : [])] %>"
kube_reset_report: <%= kubeResetReport({ kube_distribution, ansible_play_hosts, hostvars }) %>
