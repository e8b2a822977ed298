- name: Run the cluster_before_node hook
  include_tasks: <%= kube_hooks.cluster_before_node %>
