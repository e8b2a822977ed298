- name: Check kernel features and settings
  inspect: { src: probe.sh, argv: "<%= [node_prep_modules.join(' '), node_prep_paths, ...node_prep_sysctl_args] %>" }
  register: node_prep_probe
