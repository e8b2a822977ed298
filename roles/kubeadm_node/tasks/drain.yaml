- name: Drain the node, or leave it as it was
  block:
    - include_role: { name: kube_node, tasks_from: drain }
      vars: &asked { kube_other_api_host: <%= kubeadm_other_server %> }
  rescue:
    - include_role: { name: kube_node, tasks_from: uncordon }
      vars: *asked

    - name: Stop at the node that cannot be drained
      fail: { msg: <%= ansible_failed_result.msg %> }
