# Derived: nothing here is meant to be set by people.
node_prep_os: <%= facts.os %>
node_prep_major: <%= Number(node_prep_os.major || 0) %>
# 8.10 comes after 8.4: no number.
node_prep_version: <%= /^\d+(\.\d+)*/.exec(node_prep_os.version)?.[0] ?? '0' %>
# Its cloud images have a service that takes the routes of pods away.
node_prep_is_old_redhat: <%= node_prep_os.family === 'redhat' && versionCompare(node_prep_version, '8.4') < 0 %>
node_prep_is_pi: <%= facts.raspberry_pi !== null %>
node_prep_is_selinux: <%= facts.selinux !== 'disabled' && ['redhat', 'suse'].includes(node_prep_os.family) %>

# The installer's word for it, of k3s-ansible's inventories.
node_prep_skips_selinux: <%= String(extra_install_envs.INSTALL_K3S_SKIP_SELINUX_RPM ?? false) === 'true' %>

# What the host is asked about: files, and kernel settings with their wanted values.
node_prep_paths: <%= node_prep_all_files.map(file => file.path).join(' ') %>
node_prep_pairs: <%= Object.entries(node_prep_wanted).map(([key, value]) => key + '=' + value) %>
# What the host said of itself, by its first word.
node_prep_said: <%= (vars.node_prep_look?.stdout_lines ?? []).map(line => line.split(' ')) %>
node_prep_missing: <%= node_prep_said.filter(([key]) => key === 'missing').map(words => words[1]) %>
node_prep_loadable: <%= node_prep_said.filter(([key]) => key === 'loadable').map(words => words[1]) %>
node_prep_units: <%= node_prep_said.filter(([key]) => key === 'unit').map(words => words[1]) %>
node_prep_stale: <%= node_prep_said.filter(([key]) => key === 'sysctl').map(words => words[1]) %>
node_prep_before: >-
  <%= node_prep_said.filter(([key, , ...now]) => key === 'sysctl' && now.join('') !== '').map(words => words.join(' ')) %>
node_prep_iptables: <%= node_prep_said.find(([key]) => key === 'iptables')?.[1] ?? '' %>
# https://github.com/k3s-io/k3s/issues/3117
node_prep_old_iptables: <%= /^v1\.8\.[0-4]$/.test(node_prep_iptables) %>

node_prep_has_ipv6: <%= [...k3s_cluster_cidrs, ...k3s_service_cidrs].some(cidr => cidr.includes(':')) %>
# The accept_ra settings of interfaces whose router advertisements the kernel handles.
node_prep_advertised: <%= node_prep_said.filter(([key]) => key === 'advertised').map(words => words[1]) %>
node_prep_wanted: >-
  <%= k3sKernelSettings({ node_prep_modules, node_prep_has_ipv6, node_prep_advertised, node_prep_cis, node_prep_sysctls }) %>

# What k3s is told in a file of its own: words of the user for the same win.
node_prep_settings: <%= k3sHostSettings({ node_prep_old_iptables, node_prep_cis, node_prep_is_selinux, k3s_user_config }) %>
node_prep_drop_in: <%= k3s_config_dir %>/config.yaml.d/05-tsplay-host.yaml

# Names of interfaces that k3s and networks make; NetworkManager would take their addresses away.
node_prep_interfaces: [cni*, flannel*, cali*, vxlan.calico, cilium*, lxc*, veth*, kube-*]
node_prep_unmanaged: <%= 'unmanaged-devices=' + node_prep_interfaces.map(name => 'interface-name:' + name).join(';') %>
# A file without lines is deleted.
node_prep_all_files:
  - path: /etc/modules-load.d/tsplay-k3s.conf
    mode: '0644'
    lines: <%= node_prep_loadable %>
  - path: /etc/sysctl.d/90-tsplay-k3s.conf
    mode: '0644'
    lines: <%= Object.entries(node_prep_wanted).map(([key, value]) => `${key} = ${value}`) %>
  - path: /etc/NetworkManager/conf.d/tsplay-k3s.conf
    mode: '0644'
    lines: "<%= node_prep_units.includes('NetworkManager') ? ['[keyfile]', node_prep_unmanaged] : [] %>"
  - path: <%= node_prep_drop_in %>
    mode: '0600'
    lines: "<%= Object.entries(node_prep_settings).map(([key, value]) => `${key}: ${value}`) %>"
  - path: <%= systemd_dir %>/<%= k3s_unit %>.service.d/10-tsplay-selinux.conf
    mode: '0644'
    lines: "<%= node_prep_is_selinux ? ['[Service]', 'ExecStartPre=-/sbin/restorecon -F ' + k3s_binary_path] : [] %>"
node_prep_files: <%= node_prep_all_files.filter(file => file.lines.length > 0) %>
# Of an earlier run.
node_prep_unwanted: >-
  <%= node_prep_said.filter(([key, path]) => key === 'ours' && !node_prep_files.some(file => file.path === path)).map(words => words[1]) %>

# Required packages that a default installation lacks: https://docs.k3s.io/installation/requirements
node_prep_all_packages: >-
  <%= k3sHostPackages({
    node_prep_is_pi, node_prep_os, node_prep_version, node_prep_major, facts, node_prep_is_selinux, node_prep_skips_selinux,
    node_prep_packages
  }) %>
# Where the kernel of a Raspberry Pi gets its words from; the first that is there. On Debian 12 and later, /boot/cmdline.txt
# only says that it has moved.
node_prep_boot_files: <%= k3sBootFiles({ node_prep_boot_file, node_prep_os, node_prep_major }) %>
node_prep_boot_arguments: <%= [node_prep_boot_root, ...node_prep_boot_files].map(word => quote(word)).join(' ') %>
node_prep_boot_root: ''
node_prep_counts_memory: <%= facts.cgroup.controllers.includes('memory') %>
node_prep_needs_reboot: >-
  <%= [vars.node_prep_boot, vars.node_prep_cloud].some(result => result?.changed) || (node_prep_is_pi && !node_prep_counts_memory && !node_prep_booted) %>
# The words are there and did nothing: another boot would not help.
node_prep_booted: <%= facts.cmdline.split(' ').includes('cgroup_enable=memory') %>
