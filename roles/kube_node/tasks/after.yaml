- name: Run the tasks of k3s_after_node
  include_tasks: <%= kube_hooks.k3s_after_node %>
