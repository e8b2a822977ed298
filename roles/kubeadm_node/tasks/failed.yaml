- name: Read the errors of the components
  script: errors.sh <%= facts.time.epoch %>
  changed_when: false
  failed_when: false
  register: kubeadm_errors

- import_role: { name: kube_rolling, tasks_from: rollback }
  vars: { kube_resume: { role: kubeadm_node, tasks: resume } }

- name: Report the failure
  fail:
    code: node-failed
    msg: <%= kubeadmFailure(kube_failure, kubeadm_errors.stdout_lines ?? [], kubeRollbackLines(kube_rollback, kube_change)) %>
    remedies:
      - { text: "Correct the cause, and try again", repeat: true }
