- name: Check that the host belongs to this cluster
  fail:
    msg: <%= kube_owner.reason %>. Nothing was changed
    remedies:
      - <%= kube_owner_advice[kube_owner.state] %>
  when: kube_is_foreign && !(vars.kube_restores === true && vars.kube_awaits_restore)
