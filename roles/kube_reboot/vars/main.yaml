# Has the boot ID of the host after its reboot, until all hosts have been rebooted.
kube_reboot_file: "<%= kube_paths.config %>/<%= kube_distribution === 'k3s' ? '.tsplay-rebooted' : 'rebooted' %>"
# The result of the role kube_patch. With it, a host reboots only if its updates need that.
kube_updates: <%= vars.kube_patch ?? null %>
