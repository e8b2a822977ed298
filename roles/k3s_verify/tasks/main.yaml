- name: Read the nodes
  command: { argv: "<%= [...k3s_verify_kubectl, 'get', 'nodes', '-o', 'json'] %>" }
  check_mode: false
  changed_when: false
  register: k3s_verify_nodes

- name: Find an image that the cluster has
  command:
    argv: "<%= [...k3s_verify_kubectl, '-n', 'kube-system', 'get', 'configmap', 'local-path-config', '-o', 'yaml'] %>"
  check_mode: false
  changed_when: false
  failed_when: false
  when: k3s_verify_image === null
  register: k3s_verify_storage

- name: Test the network between the nodes
  when: "!ansible_check_mode"
  block:
    - import_tasks: delete.yaml

    # Pods that answer, then pods that ask them.
    - include_tasks: stage.yaml
      loop: [servers, clients, result]
      loop_control: { loop_var: k3s_verify_stage }
  always:
    # Kubernetes finishes the deletion by itself; the next test waits for it.
    - import_tasks: delete.yaml
      vars: { k3s_verify_done: true }

- name: Report what does not work
  assert:
    that: k3s_verify_plan.problems.length === 0
    fail_msg: <%= k3s_verify_plan.problems.join('; ') %>
  when: "!ansible_check_mode"

- name: Show the result
  debug: { msg: the network between all nodes works }
  when: "!ansible_check_mode"
