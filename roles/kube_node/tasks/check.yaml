- name: Check the drain options and the hooks
  kube_drain_check: { drain: <%= cluster_drain %>, hooks: <%= kube_hooks %> }
  when: Object.keys(cluster_drain).length + Object.keys(kube_hooks).length > 0
