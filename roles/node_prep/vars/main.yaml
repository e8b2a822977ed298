# Derived variables; do not set them.
node_prep_os: <%= facts.os %>
node_prep_major: <%= Number(node_prep_os.major || 0) %>
# Keep the version as a string: as a number, 8.10 would sort before 8.4.
node_prep_version: <%= /^\d+(\.\d+)*/.exec(node_prep_os.version)?.[0] ?? '0' %>
# Red Hat cloud images before 8.4 enable nm-cloud-setup, which deletes pod routes.
node_prep_is_old_redhat: <%= node_prep_os.family === 'redhat' && versionCompare(node_prep_version, '8.4') < 0 %>
node_prep_is_pi: <%= facts.raspberry_pi !== null %>
node_prep_is_selinux: <%= facts.selinux !== 'disabled' && ['redhat', 'suse'].includes(node_prep_os.family) %>

node_prep_found: <%= kubeHostProbe(vars.node_prep_probe) %>
node_prep_installs_modules: <%= kubeModulesPackage(node_prep_os, node_prep_is_pi) !== null %>
node_prep_old_iptables: <%= node_prep_found.old_iptables %>

node_prep_has_ipv6: <%= [...kube_networks.pods, ...kube_networks.services].join().includes(':') %>
node_prep_wanted: >-
  <%= kubeKernelSettings({ node_prep_modules, node_prep_has_ipv6, node_prep_advertised: node_prep_found.advertised, node_prep_cis, node_prep_sysctls }) %>
# The kernel's default of 128 can run out at about 30 pods.
node_prep_inotify: { key: fs.inotify.max_user_instances, value: 8192 }
node_prep_raises_inotify: >-
  <%= (node_prep_found.inotify ?? Infinity) < node_prep_inotify.value && kube_installed.role === null && !(node_prep_inotify.key in node_prep_sysctls) %>
node_prep_files: <%= kubeHostFiles(node_prep_found, kube_distribution, node_prep_wanted, kube_host_files) %>

# Required packages that a default installation lacks: https://docs.k3s.io/installation/requirements
node_prep_all_packages: >-
  <%= kubeHostPackages({
    node_prep_is_pi, node_prep_os, node_prep_major, facts, kube_host_packages, node_prep_packages
  }) %>
# The candidate paths of a Raspberry Pi's kernel command line; the first that exists is used.
node_prep_boot_files: <%= kubeBootFiles({ node_prep_boot_file, node_prep_os, node_prep_major }) %>
node_prep_boot_arguments: <%= [node_prep_boot_root, ...node_prep_boot_files].map(quote).join(' ') %>
node_prep_boot_root: ''
node_prep_has_memory_cgroup: <%= facts.cgroup.controllers.includes('memory') %>
node_prep_cmdline_enables_memory: <%= facts.cmdline.split(' ').includes('cgroup_enable=memory') %>
