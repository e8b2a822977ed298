kube_deleted_volumes: "<%= kubeDeletedVolumes(vars.kube_volume_directories.stdout_lines, ansible_check_mode ? kube_moving_volumes : []) %>"
# A node that joins an address of the inventory is left from an earlier cluster of the same servers.
kube_foreign_nodes: <%= kubeOtherNodes({ kube_distribution, kube_servers, ansible_play_hosts, hostvars }).filter(host => !kubeJoins(hostvars[host].kube_installation, kube_distribution, vars.kube_api_names)) %>
