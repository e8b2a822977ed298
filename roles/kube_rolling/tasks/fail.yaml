- name: Report the failure
  fail:
    msg: <%= ansible_failed_result.msg ?? ansible_failed_task.name + ' failed' %>
    remedies:
      - { text: "Correct the cause, and try again", repeat: true }
