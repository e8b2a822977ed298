# The modules package may have pulled in a newer kernel. If only that kernel has the modules, reboot into it.
- include_tasks: new-kernel.yaml
  when: node_prep_installs_modules && node_prep_found.needs_other_kernel

- name: Load kernel modules
  vars: { tsplay_changes: [load kernel modules] }
  command: { argv: [modprobe, -a, "<%= item %>"] }
  loop: <%= node_prep_found.to_load %>

- name: Check that the kernel has the features that a node needs
  assert:
    code: unfit-host
    that: node_prep_found.unavailable.length === 0
    fail_msg: the kernel <%= facts.kernel %> does not have <%= node_prep_found.unavailable.join(', ') %>, neither built in nor as a module
    remedies:
      - Install the package with the extra modules (kernel-modules-extra, linux-modules-extra), or boot the kernel that the installed modules belong to
  when: "!(ansible_check_mode && node_prep_installs_modules)"
