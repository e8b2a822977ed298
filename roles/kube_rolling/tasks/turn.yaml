# Sets kube_turn. A play without a phase has its own batches, so its node is planned alone.
- name: Plan the node alone
  when: kube_phase === null
  block:
    - include_role: { name: kube_cluster, tasks_from: survey/api }

    - name: Plan the change of the node
      kube_own_turn: { spec: <%= kube_spec %>, state: <%= kube_state %>, change: <%= kube_change %> }

- name: Check that the plan has the change
  fail:
    code: stale-plan
    msg: <%= inventory_hostname %> needs a change that the plan does not have, so it was left alone
    remedies:
      - { text: Plan again, repeat: true }
  when: "!kube_may_change || kubeExceedsTurn(kube_change, kube_turn)"
