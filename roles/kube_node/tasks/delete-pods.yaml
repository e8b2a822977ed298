# Kubernetes collects the pods of a deleted node only after a minute. Until then, they count as running.
- name: Delete the pods of the deleted nodes
  command: { argv: "<%= [...hostvars[kube_pods_host].kube_kubectl_argv, ...kube_pod_deletion] %>" }
  vars:
    kube_pod_deletion:
      - delete
      - pods
      - --all-namespaces
      - --field-selector=spec.nodeName=<%= item %>
      - --force
      - --grace-period=0
      - --wait=false
      - --request-timeout=<%= 20 * cluster_timeout_factor %>s
  delegate_to: <%= kube_pods_host %>
  loop: <%= kube_deleted_nodes %>
  run_once: true
  changed_when: false
  failed_when: false
  when: "!ansible_check_mode"
