argument_specs:
  main:
    short_description: Prepares the kernel, the boot settings and the packages of a host.
    options:
      node_prep_modules: { type: list, elements: str, default: [overlay, br_netfilter], description: 'Kernel modules to load, now and at boot.' }
      node_prep_sysctls: { type: dict, default: {}, description: 'Additional kernel settings. They override the settings of the role.' }
      node_prep_cis: { type: bool, default: false, description: 'Apply the kernel settings of the CIS benchmark, and set protect-kernel-defaults in k3s.' }
      node_prep_swap_off: { type: bool, default: false, description: 'Whether to disable swap, now and at boot.' }
      node_prep_reboot: { type: bool, default: true, description: 'Whether to reboot hosts if necessary. Hosts on which k3s runs are never rebooted.' }
      node_prep_reboot_timeout: { type: int, default: 600, description: 'Time limit of a reboot, in seconds.' }
      node_prep_cloud_init_timeout: { type: int, default: 600, description: 'How long to wait for cloud-init on a new host, in seconds. The run continues afterwards.' }
      node_prep_boot_file: { type: path, description: 'The file with the kernel parameters of a Raspberry Pi. Default: detected.' }
      node_prep_selinux_repository: { type: str, context: { distribution: k3s }, description: 'URL of the package repository of k3s-selinux. Default: rpm.rancher.io; empty: only the repositories of the host.' }
      node_prep_selinux_key: { type: str, context: { distribution: k3s }, default: 'https://rpm.rancher.io/public.key', description: URL of the signing key of that repository. }
      node_prep_packages: { type: list, elements: str, default: [], description: Additional packages to install. }
