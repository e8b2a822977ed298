- name: Read the kernel command line of the Raspberry Pi
  script: boot.sh look <%= node_prep_boot_arguments %>
  check_mode: false
  changed_when: false
  failed_when: node_prep_boot_probe.rc !== 0
  register: node_prep_boot_probe

- name: Enable memory accounting on the kernel command line
  script: boot.sh set <%= node_prep_boot_arguments %>
  when: node_prep_boot_probe.stdout.trim().endsWith(' changes')
  register: node_prep_boot

- name: Record the change to the kernel command line
  script: remember.sh <%= quote(kube_paths.host_record) %> <%= quote('boot ' + node_prep_boot_probe.stdout.trim().replace(/ changes$/, '')) %>
  when: node_prep_boot_probe.stdout.trim().endsWith(' changes')
