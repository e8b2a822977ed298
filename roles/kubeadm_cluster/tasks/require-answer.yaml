- import_tasks: query.yaml

- name: Check that a server answers
  assert:
    that: kubeadm_answering.length > 0
    fail_msg: "no server answers: run status.yaml"
    quiet: true
  run_once: true
