- name: Run the cluster_after_node hook
  include_tasks: <%= kube_hooks.cluster_after_node %>
