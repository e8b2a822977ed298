# Has the boot ID of the host after its reboot, until all hosts have been rebooted.
kube_reboot_file: >-
  <%= kube_reboots_member ? '/etc/tsplay-etcd/rebooted' : kube_paths.config + (kube_distribution === 'k3s' ? '/.tsplay-rebooted' : '/rebooted') %>
# Whether this host is a member of a separate etcd. The playbook checks its quorum.
kube_reboots_member: <%= toBool(vars.with_etcd ?? false) && !kube_nodes.includes(inventory_hostname) %>
# The result of tasks/patch.yaml. With it, a host reboots only if its updates need that.
kube_updates: <%= vars.kube_patch ?? null %>
