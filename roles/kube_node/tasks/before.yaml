- name: Run the tasks of k3s_before_node
  include_tasks: <%= kube_hooks.k3s_before_node %>
