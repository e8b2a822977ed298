- name: Report the failure
  fail:
    code: node-failed
    msg: <%= ansible_failed_result.msg ?? ansible_failed_task.name + ' failed' %>
    remedies:
      - { text: "Correct the cause, and try again", repeat: true }
