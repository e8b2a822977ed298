- name: Read the volumes of the cluster
  kube_volumes: { kubectl: <%= kube_kubectl %>, timeout: <%= 30 * cluster_timeout_factor %> }
  when: kube_api_servers.includes(inventory_hostname)
  failed_when: false
  ignore_unreachable: true
  register: kube_volume_list

- name: Show the volumes that the backup leaves out
  debug: { msg: "<%= kubeBackupOmissions(ansible_play_hosts.map(host => hostvars[host].kube_volume_list).find(list => list.volumes) ?? {}) %>" }
  run_once: true
