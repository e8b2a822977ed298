# Kubernetes collects the pods of a deleted node only after a minute. Until then, they count as running.
- name: Delete the pods of the deleted nodes
  kube_delete:
    resource: pods
    field_selector: spec.nodeName=<%= item %>
    force: true
    kubectl: <%= hostvars[kube_pods_host].kube_kubectl %>
    timeout: <%= 20 * cluster_timeout_factor %>
  delegate_to: <%= kube_pods_host %>
  loop: <%= kube_deleted_nodes %>
  run_once: true
  changed_when: false
  failed_when: false
  when: "!ansible_check_mode"
