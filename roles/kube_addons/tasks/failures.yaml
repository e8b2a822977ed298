- name: Check that no chart or Job has failed
  fail: { code: objects-failed, problems: <%= kube_addon_failures %> }
  run_once: true
