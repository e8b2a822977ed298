- name: lists systemd services
  needs: systemd
  args: {}
  expect: { change: none, runs: [1, 1], result: { ansible_facts: { services: { systemd-journald.service: { state: running, source: systemd } } } } }
