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
k3s_reset_leftovers: <%= k3s_reset_result.stdout_lines %>
