k3s_reset_inputs:
  data_dir: <%= k3s_data_dir %>
  server_location: <%= k3s_server_location %>
  systemd_dir: <%= systemd_dir %>
  bin_dir: <%= k3s_bin_dir %>
  keep: <%= k3s_reset_keep.join(',') %>
  also: <%= k3s_reset_also.join(',') %>
  umount_timeout: <%= k3s_umount_timeout %>
k3s_reset_unknown: <%= k3sResetUnknown({ k3s_reset_keep, k3s_reset_also }) %>

# The items to remove, and the items that are kept because they may belong to other software.
k3s_reset_owned_items: <%= k3s_reset_scan.stdout_lines.filter(line => !line.startsWith('left ')) %>
k3s_reset_unowned_items: <%= k3s_reset_scan.stdout_lines.filter(line => line.startsWith('left ')).map(line => line.slice(5)) %>
k3s_reset_leftovers: <%= k3s_reset_result.stdout_lines %>
k3s_reset_has_work: <%= k3s_reset_owned_items.length > 0 %>
k3s_reset_has_other_kubelet: <%= k3s_reset_unowned_items.some(item => item.startsWith('kubelet ')) %>
