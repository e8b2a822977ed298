# Rolls all changed servers back after a crash, without the API, and reports kube_proof.
- name: Find the servers that have their previous files
  kube_unproven_info: { dir: <%= kube_paths.config %>, unit: <%= kube_unit %> }
  loop: <%= kube_unproven_servers %>
  delegate_to: <%= item %>
  register: kube_looked

- name: Choose the servers to roll back
  set_fact:
    kube_rollback: "<%= cluster_rollback ? 'none' : 'kept' %>"
    kube_reverted: "<%= kube_looks.filter(look => look.canRestore && cluster_rollback && kube_proof.verdict === 'crashed').map(look => look.host) %>"

- name: Roll the servers back
  when: kube_reverted.length > 0
  block:
    # The logs of a replaced pod do not last until a later run.
    - name: Record the crash
      kube_unproven: { dir: <%= kube_paths.config %>, state: crashed, error: "<%= kube_proof.errors[0] %>" }
      loop: <%= kube_reverted %>
      delegate_to: <%= item %>
      changed_when: false

    # All files come first, because a server may need the others for its start.
    - name: Restore the previous files of the servers
      kube_checkpoint: { dir: <%= kube_paths.config %>, part: controllers, state: restored }
      loop: <%= kube_reverted %>
      delegate_to: <%= item %>
      register: kube_reverted_files

    - include_tasks: resume.yaml
      loop: <%= kube_reverted_files.results %>
      loop_control: { loop_var: kube_reverted_server, label: <%= kube_reverted_server.item %> }

    - name: Record the rollback
      set_fact: { kube_rollback: done }
  rescue:
    - name: Record that the rollback has failed
      set_fact: { kube_rollback: { error: <%= ansible_failed_result.msg %> } }

- name: Report the failure of the controllers
  fail:
    code: node-failed
    msg: <%= kubeProofFailure(kube_proof, kube_looks, kube_proof_limits.timeout, kube_rollback) %>
    remedies:
      - { text: "Correct the settings of the controllers, and try again", repeat: true }
