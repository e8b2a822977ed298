- name: Drain the node, and uncordon it on failure
  block:
    - include_role: { name: kube_node, tasks_from: drain }
      vars: &asked { kube_other_api_host: <%= kubeadm_other_server %> }
  rescue:
    - include_role: { name: kube_node, tasks_from: uncordon }
      vars: *asked

    - name: Report the drain failure
      fail: { msg: <%= ansible_failed_result.msg %> }
