- name: Read the kernel command line of the Raspberry Pi
  script: boot.sh look <%= node_prep_boot_arguments %>
  check_mode: false
  changed_when: false
  failed_when: node_prep_boot_probe.rc !== 0
  register: node_prep_boot_probe

- name: Enable memory accounting on the kernel command line
  vars: { tsplay_changes: [enable memory accounting on the kernel command line] }
  script: boot.sh set <%= node_prep_boot_arguments %>
  when: node_prep_boot_probe.stdout.trim().endsWith(' changes')
  register: node_prep_boot

- name: Record the change to the kernel command line
  vars: { tsplay_changes: [save the change to the kernel command line] }
  script: remember.sh <%= quote(kube_paths.host_record) %> <%= quote('boot ' + node_prep_boot_probe.stdout.trim().replace(/ changes$/, '')) %>
  when: node_prep_boot_probe.stdout.trim().endsWith(' changes')

# If the kernel was booted with the parameter, another reboot would not help.
- include_tasks: reboot.yaml
  when: node_prep_boot.changed || !node_prep_cmdline_enables_memory

# Check the running kernel, because the firmware may add its own parameters.
- name: Check memory accounting on the Raspberry Pi
  assert:
    code: unfit-host
    that: node_prep_has_memory_cgroup
    fail_msg: >-
      the kernel of this Raspberry Pi does not account for memory, though it was started with: <%= facts.cmdline %>. The firmware may
      add cgroup_disable=memory: update it (rpi-eeprom-update), and check which file it reads
  when: "!ansible_check_mode"
