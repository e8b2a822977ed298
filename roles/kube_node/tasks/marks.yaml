- include_tasks: uncordon.yaml
  vars: { kube_other_api_host: <%= kube_api_host %> }
  when: "!ansible_check_mode && kube_mark_changes.schedulable"

- name: Set the labels and taints of the node
  vars: { tsplay_topic: marks }
  k8s_node:
    name: <%= kube_node_name %>
    kubectl: <%= kube_kubectl %>
    labels: <%= kube_mark_changes.labels %>
    taints: <%= kube_mark_changes.taints ?? omit %>
    annotations: <%= kube_mark_changes.annotations %>
    schedulable: "<%= kube_mark_changes.schedulable ? true : omit %>"
    timeout: <%= 60 * cluster_timeout_factor %>
  delegate_to: <%= kube_api_host ?? inventory_hostname %>
