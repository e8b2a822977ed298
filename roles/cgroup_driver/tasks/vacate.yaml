- import_tasks: guard.yaml

- name: Move the pods away and stop k3s
  when: facts.k3s.service === 'active' && vars.k3s_left_before !== true
  block:
    - include_role: { name: k3s_cluster, tasks_from: before-node }
      vars: { k3s_node_action: restart }
      when: k3s_before_node !== null

    - include_role: { name: k3s_upgrade, tasks_from: leave }
      when: k3s_is_node && k3s_members.length > 1

    - name: Stop k3s
      service: { name: <%= k3s_unit %>, state: stopped }

    # k3s_service uncordons the node once k3s has read its settings and the node is Ready.
    - name: Uncordon the node after the next start
      set_fact: { k3s_left_before: true }
