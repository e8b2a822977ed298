# Remove this record, or the next run would assume that the new release is running.
- name: Delete the record of the loaded files
  file: { path: <%= k3s_loaded_file %>, state: absent }

- name: Restore the previous release
  file: { path: <%= k3s_binary_path %>, src: '<%= k3s_binary_path %>-<%= k3s_from_release %>', state: hard, force: true }
  register: k3s_rolled_back

- name: Start the old release
  service: { name: <%= k3s_unit %>, state: restarted, timeout: <%= k3s_start_timeout %> }

- name: Wait until the node is Ready with the old release
  k8s_wait:
    node: <%= k3s_node_name %>
    ready: true
    version: <%= k3s_from_release %>
    kubectl: <%= k3s_kubectl %>
    timeout: <%= k3s_ready_timeout %>
  delegate_to: <%= k3s_kubectl_host %>
  when: k3s_is_node

- name: Remove the upgrade marker
  file: { path: <%= k3s_left_file %>, state: absent }
