- name: Find which of kubectl, crictl and ctr are missing
  inspect: { src: missing-tools.sh, argv: [<%= k3s_bin_dir %>] }
  register: k3s_missing_tools

- name: Link the missing tools
  file: { path: '<%= k3s_bin_dir %>/<%= item %>', src: k3s, state: link }
  loop: <%= k3s_missing_tools.stdout_lines %>
