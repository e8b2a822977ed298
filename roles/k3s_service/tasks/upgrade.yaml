# Switches to the target release without writing any configuration.
- name: Upgrade the node
  vars: { k3s_keeps_files: true }
  block:
    - name: Keep the name of the node
      include_role: { name: k3s_cluster, tasks_from: node-name }

    - name: Decide what the node needs
      include_tasks: compare.yaml
      when: kube_may_change

    - name: Drain the node if the plan says so, switch the binary, and restart k3s
      include_tasks: change.yaml
      when: kube_may_change && k3s_needs_change
