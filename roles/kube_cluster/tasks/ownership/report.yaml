- name: Report hosts that will not be changed
  debug: { msg: <%= kube_owner.reason %> }
  when: kube_is_foreign
