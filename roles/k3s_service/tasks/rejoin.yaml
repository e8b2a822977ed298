- name: Stop k3s
  service: { name: <%= k3s_unit %>, state: stopped, timeout: <%= k3s_start_timeout %> }

# k3s joins again by itself once it learns of its removal. The quorum may then need its data.
- name: Check whether the server has become a member
  k3s_cluster_info: { kubectl: <%= k3s_kubectl %>, port: <%= k3s_listen_port %>, timeout: <%= 5 * cluster_timeout_factor %> }
  delegate_to: <%= kube_api_host %>
  register: k3s_present_members

- name: Move the old data, certificates and keys aside
  script: <%= [role_path + '/../k3s_restore/files/aside.sh', k3s_data_dir, `removed-${facts.time.epoch}`].map(quote).join(' ') %> db tls cred
  when: facts.k3s.datastore !== null && k3sLacksMember(k3s_present_members, k3s_node_name)
