# On its first run, k3s spends several seconds unpacking its binaries. The other nodes unpack while the first server starts.
# Failures are ignored: the service unpacks again when it starts, and reports the error then.
# With SELinux, only the service unpacks: it labels k3s first, and the labels of the unpacked programs depend on that.
- name: Unpack k3s on the first server
  command: { argv: "<%= ['systemd-run', '--wait', ...k3s_unpack_arguments] %>" }
  timeout: <%= 300 * cluster_timeout_factor %>
  changed_when: false
  failed_when: false
  when: k3s_is_first_server && !vars.node_prep_is_selinux

- name: Unpack k3s in the background
  command: { argv: "<%= ['systemd-run', '--no-block', ...k3s_unpack_arguments] %>" }
  changed_when: false
  failed_when: false
  when: "!k3s_is_first_server && !vars.node_prep_is_selinux"
