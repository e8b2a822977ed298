- name: Read the volumes of the cluster
  kube_volumes: { backups: <%= kube_backups_dir %>, kubectl: <%= kube_kubectl %>, timeout: <%= 30 * cluster_timeout_factor %> }
  delegate_to: <%= vars.kube_volumes_host ?? kube_kubectl_host %>
  run_once: true
  register: kube_volume_list
