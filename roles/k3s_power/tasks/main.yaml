- name: Check that an action is set
  assert:
    code: wrong-option
    that: power !== null
    fail_msg: "power is not set: use stopped, started, restarted or rebooted"
    quiet: true

- include_tasks: stopped.yaml
  when: power === 'stopped'

- include_tasks: started.yaml
  when: power === 'started'

- include_tasks: restarted.yaml
  when: power === 'restarted'

- include_role: { name: kube_reboot }
  when: power === 'rebooted'
