- name: Report the failure
  fail: { msg: <%= ansible_failed_result.msg ?? ansible_failed_task.name + ' failed' %> }
