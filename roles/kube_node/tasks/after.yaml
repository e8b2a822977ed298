- name: Run the tasks of cluster_after_node
  include_tasks: <%= kube_hooks.cluster_after_node %>
