# Data is restored with the release that wrote it. Nodes keep the previous release; any other is installed next to the running one.
- name: Look for the release of the data
  stat: { path: '<%= k3s_binary_path %>-<%= k3s_restore_release %>' }
  when: k3s_restore_switches
  register: k3s_restore_binary

- include_role: { name: k3s_binary }
  vars: { k3s_version: <%= k3s_restore_release %>, k3s_release: <%= k3s_restore_release %> }
  when: k3s_restore_switches && !k3s_restore_binary.stat.exists
