- name: Check kernel features and settings
  inspect: { src: probe.sh, argv: "<%= [node_prep_modules.join(' '), ...node_prep_files.probed] %>" }
  register: node_prep_probe
