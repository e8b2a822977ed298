# A server that is down does not stop the run.
- import_role: { name: kubeadm_cluster, tasks_from: facts }
  ignore_unreachable: true

- name: Read the nodes from the servers
  kubeadm_cluster_info: &query { kubectl: <%= kubeadm_kubectl %>, etcd: <%= kubeadm_has_etcd %>, timeout: <%= 10 * cluster_timeout_factor %> }
  when: kube_is_server && vars.kube_is_empty !== true
  until: kube_cluster_info.answered === true || vars.kubeadm_wait_for_api !== true
  retries: <%= Math.ceil(cluster_api_timeout / 3) %>
  delay: 3
  failed_when: false
  ignore_unreachable: true
  register: kube_cluster_info

# Servers that --limit excludes may still be running, so query them too.
- name: Read the nodes from a server outside this run
  kubeadm_cluster_info: *query
  delegate_to: <%= item %>
  loop: <%= kube_outside_servers %>
  run_once: true
  ignore_unreachable: true
  register: kube_outside_info
