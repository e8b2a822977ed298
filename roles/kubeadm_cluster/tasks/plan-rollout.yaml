# Completes the plan. Which runtimes restart is known only once the hosts are prepared.
- import_role: { name: kube_plan, tasks_from: make }
  vars:
    kube_plan_stage: prepared
    kube_request:
      converges: true
      phases: <%= [...kubeadmWithRuntimes(kubeadm_plan.phases, kubeadm_nodes, hostvars), kubeadm_marks_phase] %>
    kubeadm_marks_phase: <%= kubeMarksPhase(kube_spec, kube_state, ansible_play_hosts) %>
