- name: returns immediately if the host is reachable
  args: {}
  expect: { change: none }
