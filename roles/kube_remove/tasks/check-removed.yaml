- name: Check that all nodes were removed
  assert:
    code: not-removed
    that: kube_not_removed.length === 0
    fail_msg: "these nodes were not removed and still work: <%= kube_not_removed.join('; ') %>"
    remedies:
      - To remove a node although its pods cannot be evicted, add <%= tsplayOption('cluster_force_drain') %>
      - { text: "Otherwise correct the cause, and try again", repeat: true }
  run_once: true
