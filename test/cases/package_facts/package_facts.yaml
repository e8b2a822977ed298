- name: the packages of apt
  shells: [dash, bash]
  args: {}
  expect: { change: none, runs: [1, 1] }
- name: a manager that the host lacks
  shells: [dash, bash]
  args: { manager: portage }
  expect: { error: "no package manager was found: portage" }
