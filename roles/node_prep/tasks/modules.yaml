- name: Load kernel modules
  command: { argv: [modprobe, -a, "<%= item %>"] }
  loop: <%= node_prep_missing.filter(name => node_prep_loadable.includes(name)) %>

- name: Check that the kernel has the features that a node needs
  assert:
    that: node_prep_missing.every(name => node_prep_loadable.includes(name))
    fail_msg: >-
      the kernel <%= facts.kernel %> does not have <%= node_prep_missing.filter(name => !node_prep_loadable.includes(name)).join(', ') %>,
      neither built in nor as a module: install the package with the extra modules (kernel-modules-extra,
      linux-modules-extra), or boot the kernel that the installed modules belong to
