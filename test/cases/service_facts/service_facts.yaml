- name: lists systemd services
  needs: systemd
  args: {}
  expect: { change: none, runs: [1, 1] }
