- name: Run the tasks of cluster_before_node
  include_tasks: <%= kube_hooks.cluster_before_node %>
