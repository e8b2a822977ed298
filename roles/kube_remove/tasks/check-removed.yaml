- name: Check that all nodes were removed
  assert:
    that: kube_not_removed.length === 0
    fail_msg: "these nodes were not removed and still work: <%= kube_not_removed.join('; ') %>"
  run_once: true
