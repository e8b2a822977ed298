- name: Check that the host belongs to this cluster
  fail: { code: foreign, problems: ['<%= kubeOwnerProblem(kube_owner) %>'] }
  when: kube_is_foreign && !(vars.kube_restores === true && vars.kube_awaits_restore)
