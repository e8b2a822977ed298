# Listing nodes requires a quorum in the datastore, so a response proves that the server's cluster works.
- name: Read the nodes from the servers
  shell: >-
    [ -x <%= quote(k3s_binary_path) %> ]
    && <%= quote(k3s_binary_path) %> kubectl get nodes -o json --request-timeout=<%= k3s_health_timeout %>s
  timeout: <%= Number(k3s_health_timeout) + 10 %>
  check_mode: false
  changed_when: false
  failed_when: false
  when: kube_is_server && vars.k3s_health_skipped !== true
  register: k3s_health_nodes

# Copies of earlier playbooks list this role to make the other roles see the cluster as it is now.
- include_role: { name: kube_survey, tasks_from: api }
  when: kube_is_server && vars.k3s_health_skipped !== true
