# Derived: nothing here is meant to be set by people.
node_prep_os: <%= facts.os %>
node_prep_major: <%= Number(node_prep_os.major || 0) %>
# 8.10 comes after 8.4: no number.
node_prep_version: <%= /^\d+(\.\d+)*/.exec(node_prep_os.version)?.[0] ?? '0' %>
# Its cloud images have a service that takes the routes of pods away.
node_prep_is_old_redhat: <%= node_prep_os.family === 'redhat' && versionCompare(node_prep_version, '8.4') < 0 %>
node_prep_is_pi: <%= facts.raspberry_pi !== null %>
node_prep_is_selinux: <%= facts.selinux !== 'disabled' && ['redhat', 'suse'].includes(node_prep_os.family) %>

# What the host is asked about: files, and kernel settings with their wanted values.
node_prep_paths: <%= node_prep_all_files.map(file => file.path).join(' ') %>
node_prep_pairs: <%= Object.entries(node_prep_wanted).map(([key, value]) => key + '=' + value) %>
# What the host said of itself, by its first word.
node_prep_said: <%= (vars.node_prep_look?.stdout_lines ?? []).map(line => line.split(' ')) %>
node_prep_missing: <%= node_prep_said.filter(([key]) => key === 'missing').map(words => words[1]) %>
node_prep_loadable: <%= node_prep_said.filter(([key]) => key === 'loadable').map(words => words[1]) %>
node_prep_absent: <%= node_prep_missing.filter(name => !node_prep_loadable.includes(name)) %>
node_prep_installs_modules: <%= kubeModulesPackage(node_prep_os, node_prep_is_pi) !== null %>
node_prep_in_other_kernel: <%= node_prep_said.filter(([key]) => key === 'elsewhere').map(words => words[1]) %>
node_prep_units: <%= node_prep_said.filter(([key]) => key === 'unit').map(words => words[1]) %>
node_prep_stale: <%= node_prep_said.filter(([key]) => key === 'sysctl').map(words => words[1]) %>
node_prep_before: >-
  <%= node_prep_said.filter(([key, , ...now]) => key === 'sysctl' && now.join('') !== '').map(words => words.join(' ')) %>
node_prep_iptables: <%= node_prep_said.find(([key]) => key === 'iptables')?.[1] ?? '' %>
# https://github.com/k3s-io/k3s/issues/3117
node_prep_old_iptables: <%= /^v1\.8\.[0-4]$/.test(node_prep_iptables) %>

node_prep_has_ipv6: <%= [...kube_networks.pods, ...kube_networks.services].some(cidr => cidr.includes(':')) %>
# The accept_ra settings of interfaces whose router advertisements the kernel handles.
node_prep_advertised: <%= node_prep_said.filter(([key]) => key === 'advertised').map(words => words[1]) %>
node_prep_wanted: >-
  <%= kubeKernelSettings({ node_prep_modules, node_prep_has_ipv6, node_prep_advertised, node_prep_cis, node_prep_sysctls }) %>

# Names of the interfaces of pod networks; NetworkManager would take their addresses away.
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
# Of an earlier run.
node_prep_unwanted: >-
  <%= node_prep_said.filter(([key, path]) => key === 'ours' && !node_prep_files.some(file => file.path === path)).map(words => words[1]) %>

# Required packages that a default installation lacks: https://docs.k3s.io/installation/requirements
node_prep_all_packages: >-
  <%= kubeHostPackages({
    node_prep_is_pi, node_prep_os, node_prep_major, facts, kube_host_packages, node_prep_packages
  }) %>
# Where the kernel of a Raspberry Pi gets its words from; the first that is there. On Debian 12 and later, /boot/cmdline.txt
# only says that it has moved.
node_prep_boot_files: <%= kubeBootFiles({ node_prep_boot_file, node_prep_os, node_prep_major }) %>
node_prep_boot_arguments: <%= [node_prep_boot_root, ...node_prep_boot_files].map(word => quote(word)).join(' ') %>
node_prep_boot_root: ''
node_prep_counts_memory: <%= facts.cgroup.controllers.includes('memory') %>
node_prep_needs_reboot: >-
  <%= [vars.node_prep_boot, vars.node_prep_cloud].some(result => result?.changed) || (node_prep_is_pi && !node_prep_counts_memory && !node_prep_booted) %>
# The words are there and did nothing: another boot would not help.
node_prep_booted: <%= facts.cmdline.split(' ').includes('cgroup_enable=memory') %>
