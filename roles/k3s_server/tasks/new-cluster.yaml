# Runs on one server, before a new cluster starts.
- import_role: { name: kube_addons, tasks_from: traefik/first-configs }

- include_role: { name: k3s_cluster, tasks_from: s3/new-cluster }
  when: k3s_server_settings['etcd-s3'] === true && k3s_has_etcd
