- name: lists apt packages
  shells: [dash, bash]
  args: {}
  expect: { change: none, runs: [1, 1], result: { ansible_facts: { packages: { dpkg: [{ name: dpkg, source: apt }] } } } }
- name: fails for an unavailable package manager
  shells: [dash, bash]
  args: { manager: portage }
  expect: { error: "no package manager found (tried portage)" }
