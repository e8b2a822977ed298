# wake-pods.yaml reads this.
- name: Remember the new node
  set_fact: { k3s_new_node: <%= k3s_node_name %> }
  when: facts.k3s.role === null && k3s_is_node && !k3s_awaits_network && !ansible_check_mode
