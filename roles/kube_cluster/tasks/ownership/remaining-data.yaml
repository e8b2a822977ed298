- name: Show the data that the reset does not delete
  debug: { msg: "not deleted: <%= kube_remaining_data.join('; ') %>" }
  run_once: true
  when: kube_remaining_data.length > 0
