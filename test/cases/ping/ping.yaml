- name: echoes the data
  args: { data: "$(id) 'x'" }
  expect: { change: none, result: { ping: "$(id) 'x'" } }
