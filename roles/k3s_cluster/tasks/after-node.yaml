- name: Run the tasks of k3s_after_node
  include_tasks: <%= k3s_hooks.k3s_after_node %>
