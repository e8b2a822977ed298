# Switches to the target release without writing any configuration.
- name: Upgrade the node
  vars: { k3s_keeps_files: true }
  block:
    - include_role: { name: k3s_node_name }

    - include_tasks: compare.yaml
      when: kube_may_change

    - include_tasks: change.yaml
      when: kube_may_change && k3s_due.change.action !== 'none'
