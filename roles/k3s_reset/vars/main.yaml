k3s_reset_arguments: <%= k3s_reset_options.map(quote).join(' ') %>
k3s_reset_options:
  - <%= k3s_data_dir %>
  - <%= k3s_server_location %>
  - <%= systemd_dir %>
  - <%= k3s_bin_dir %>
  - <%= k3s_reset_keep.join(',') %>
  - <%= k3s_reset_also.join(',') %>
  - <%= k3s_umount_timeout %>
k3s_reset_unknown: <%= k3sResetUnknown({ k3s_reset_keep, k3s_reset_also }) %>

# The items to remove, and the items that are kept because they may belong to other software.
k3s_reset_owned_items: <%= k3s_reset_scan.stdout_lines.filter(line => !line.startsWith('left ')) %>
k3s_reset_unowned_items: <%= k3s_reset_scan.stdout_lines.filter(line => line.startsWith('left ')).map(line => line.slice(5)) %>
# The names of the k3s services, including any that other installers created.
k3s_reset_services: <%= k3sResetServices({ k3s_reset_owned_items }) %>
k3s_reset_leftovers: <%= k3s_reset_result.stdout_lines %>
# Formatted as "files: /a, /b; mounts: /c".
k3s_reset_leftovers_by_kind: <%= k3sResetRest({ k3s_reset_leftovers }) %>

# For runs with --limit: the remaining servers, and the hosts to wipe that they still list as nodes.
k3s_reset_remaining_servers: <%= k3s_servers.filter(host => !ansible_play_hosts_all.includes(host)) %>
k3s_reset_responses: <%= (vars.k3s_reset_node_queries?.results ?? []).filter(result => result.rc === 0) %>
k3s_reset_nodes: <%= k3s_reset_responses.slice(0, 1).flatMap(result => result.stdout.split('\n')).map(line => line.trim().split(' ')) %>
k3s_reset_members: <%= k3sResetMembers({ ansible_play_hosts_all, k3s_reset_nodes, kube_addresses, hostvars }) %>
