# With secrets-encryption set, a server loads the config that the first server prepared instead of generating its own key.
- name: Configure and restart the server
  include_role: { name: k3s_server }
  vars: { k3s_version: <%= facts.k3s.installed %>, kube_keeps_settings: false }
  when: k3s_encryption_step.configure

# A server that has already loaded the cluster's keys needs no restart. Query the first server, because the others may be down.
- name: Read which keys each server has loaded
  kube_list:
    resource: nodes
    label_selector: node-role.kubernetes.io/control-plane=true
    fields: [metadata.annotations]
    required: true
    kubectl: <%= k3s_kubectl %>
    timeout: <%= 30 * cluster_timeout_factor %>
  delegate_to: <%= k3s_encryption_primary %>
  when: "!k3s_encryption_step.configure"
  register: k3s_encryption_nodes

- name: Restart the server with the new keys
  include_role: { name: k3s_power, tasks_from: restarted.yaml }
  when: "!k3s_encryption_step.configure && vars.k3s_encryption_restarts"
