# These cases need a dedicated host, because other tests lock the local machine.
- name: changes nothing if no other run holds a lock
  needs: root
  args: {}
  expect: { change: none, result: { owners: [] } }
