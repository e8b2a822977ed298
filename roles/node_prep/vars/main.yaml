# Derived variables; do not set them.
node_prep_os: <%= facts.os %>
node_prep_major: <%= Number(node_prep_os.major || 0) %>
# Keep the version as a string: as a number, 8.10 would sort before 8.4.
node_prep_version: <%= /^\d+(\.\d+)*/.exec(node_prep_os.version)?.[0] ?? '0' %>
# Red Hat cloud images before 8.4 enable nm-cloud-setup, which deletes pod routes.
node_prep_is_old_redhat: <%= node_prep_os.family === 'redhat' && versionCompare(node_prep_version, '8.4') < 0 %>
node_prep_is_pi: <%= facts.raspberry_pi !== null %>
node_prep_is_selinux: <%= facts.selinux !== 'disabled' && ['redhat', 'suse'].includes(node_prep_os.family) %>

# The arguments for probe.sh: file paths, and sysctls with their wanted values.
node_prep_paths: <%= node_prep_all_files.map(file => file.path).join(' ') %>
node_prep_sysctl_args: <%= Object.entries(node_prep_wanted).map(([key, value]) => key + '=' + value) %>
# The output of probe.sh, split into words. The first word of a line is the kind of finding.
node_prep_probe_fields: <%= (vars.node_prep_probe?.stdout_lines ?? []).map(line => line.split(' ')) %>
node_prep_unloaded_modules: <%= node_prep_probe_fields.filter(([key]) => key === 'missing').map(words => words[1]) %>
node_prep_loadable: <%= node_prep_probe_fields.filter(([key]) => key === 'loadable').map(words => words[1]) %>
node_prep_unavailable_modules: <%= node_prep_unloaded_modules.filter(name => !node_prep_loadable.includes(name)) %>
node_prep_installs_modules: <%= kubeModulesPackage(node_prep_os, node_prep_is_pi) !== null %>
node_prep_in_other_kernel: <%= node_prep_probe_fields.filter(([key]) => key === 'elsewhere').map(words => words[1]) %>
node_prep_units: <%= node_prep_probe_fields.filter(([key]) => key === 'unit').map(words => words[1]) %>
node_prep_outdated_sysctls: <%= node_prep_probe_fields.filter(([key]) => key === 'sysctl').map(words => words[1]) %>
node_prep_original_sysctls: >-
  <%= node_prep_probe_fields.filter(([key, , ...now]) => key === 'sysctl' && now.join('') !== '').map(words => words.join(' ')) %>
node_prep_iptables: <%= node_prep_probe_fields.find(([key]) => key === 'iptables')?.[1] ?? '' %>
# These iptables versions have a known bug: https://github.com/k3s-io/k3s/issues/3117
node_prep_old_iptables: <%= /^v1\.8\.[0-4]$/.test(node_prep_iptables) %>

node_prep_has_ipv6: <%= [...kube_networks.pods, ...kube_networks.services].some(cidr => cidr.includes(':')) %>
# The accept_ra settings of interfaces whose router advertisements the kernel handles.
node_prep_advertised: <%= node_prep_probe_fields.filter(([key]) => key === 'advertised').map(words => words[1]) %>
node_prep_wanted: >-
  <%= kubeKernelSettings({ node_prep_modules, node_prep_has_ipv6, node_prep_advertised, node_prep_cis, node_prep_sysctls }) %>

# The pod network interfaces. NetworkManager must ignore them, or it would remove their addresses.
node_prep_interfaces: [cni*, flannel*, cali*, vxlan.calico, cilium*, lxc*, veth*, kube-*]
node_prep_unmanaged: <%= 'unmanaged-devices=' + node_prep_interfaces.map(name => 'interface-name:' + name).join(';') %>
# A file without lines is deleted.
node_prep_own_files:
  - path: /etc/modules-load.d/tsplay-<%= kube_distribution %>.conf
    mode: '0644'
    lines: <%= node_prep_loadable %>
  - path: /etc/sysctl.d/90-tsplay-<%= kube_distribution %>.conf
    mode: '0644'
    lines: <%= Object.entries(node_prep_wanted).map(([key, value]) => `${key} = ${value}`) %>
  - path: /etc/NetworkManager/conf.d/tsplay-<%= kube_distribution %>.conf
    mode: '0644'
    lines: "<%= node_prep_units.includes('NetworkManager') ? ['[keyfile]', node_prep_unmanaged] : [] %>"
node_prep_all_files: <%= [...node_prep_own_files, ...kube_host_files] %>
node_prep_files: <%= node_prep_all_files.filter(file => file.lines.length > 0) %>
# The files from an earlier run that are no longer needed.
node_prep_obsolete_files: >-
  <%= node_prep_probe_fields.filter(([key, path]) => key === 'ours' && !node_prep_files.some(file => file.path === path)).map(words => words[1]) %>

# Required packages that a default installation lacks: https://docs.k3s.io/installation/requirements
node_prep_all_packages: >-
  <%= kubeHostPackages({
    node_prep_is_pi, node_prep_os, node_prep_major, facts, kube_host_packages, node_prep_packages
  }) %>
# The candidate paths of a Raspberry Pi's kernel command line; the first that exists is used.
node_prep_boot_files: <%= kubeBootFiles({ node_prep_boot_file, node_prep_os, node_prep_major }) %>
node_prep_boot_arguments: <%= [node_prep_boot_root, ...node_prep_boot_files].map(word => quote(word)).join(' ') %>
node_prep_boot_root: ''
node_prep_has_memory_cgroup: <%= facts.cgroup.controllers.includes('memory') %>
node_prep_pi_needs_reboot: <%= node_prep_is_pi && !node_prep_has_memory_cgroup && !node_prep_cmdline_enables_memory %>
node_prep_needs_reboot: <%= [vars.node_prep_boot, vars.node_prep_cloud].some(result => result?.changed) || node_prep_pi_needs_reboot %>
# True if the kernel was already booted with the parameter, in which case another reboot would not help.
node_prep_cmdline_enables_memory: <%= facts.cmdline.split(' ').includes('cgroup_enable=memory') %>
