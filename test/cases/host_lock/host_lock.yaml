# These cases need a dedicated host, because other tests lock the local machine.
- name: Nothing to do where no other run holds a lock
  needs: root
  args: {}
  expect: { change: none, result: { owners: [] } }
