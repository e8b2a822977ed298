# Runs on one server, before a new cluster starts.
- import_role: { name: kube_traefik, tasks_from: first-configs }

- include_role: { name: k3s_s3, tasks_from: new-cluster }
  when: k3s_server_settings['etcd-s3'] === true && k3s_has_etcd
