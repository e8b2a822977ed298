- import_tasks: guard.yaml

- name: Evict the pods and stop the service
  when: kube_installed.service === 'active' && vars.kube_drained_before !== true
  block:
    - include_role: { name: kube_distribution, tasks_from: quorum }

    - include_role: { name: kube_node, tasks_from: before }
      vars: { cluster_node_action: restart }
      when: cluster_before_node !== null

    - include_role: { name: kube_node, tasks_from: drain }
      vars: { kube_stops_pods: true }
      when: kube_is_node && kube_members.length > 1

    - name: Stop the service
      service: { name: <%= kube_unit %>, state: stopped }

    # The distribution uncordons the node once its service has started again and the node is Ready.
    - name: Mark the node to be uncordoned after the next start
      set_fact: { kube_drained_before: true }
