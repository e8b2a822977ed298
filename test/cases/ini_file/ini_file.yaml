- name: changes an option, removes its duplicate and keeps comments
  setup: printf '# top\n[a]\nx = 1\n;note\nx=2\n[b]\nx = 9\n' > f
  args: { path: $DIR/f, section: a, option: x, value: 3 }
  expect: { change: [change $DIR/f], after: "# top\n[a]\nx = 3\n;note\n[b]\nx = 9\n" }
- name: replaces a commented-out option
  setup: printf '[Journal]\n#Storage=auto\n\n[x]\n' > f
  args: { path: $DIR/f, section: Journal, option: Storage, value: volatile, no_extra_spaces: true }
  expect: { change: [change $DIR/f], after: "[Journal]\nStorage=volatile\n\n[x]\n" }
- name: appends a new option to its section
  setup: printf '[a]\nx = 1\n\n[b]\n' > f
  args: { path: $DIR/f, section: a, option: y, value: "$(touch pwned)" }
  expect: { change: [change $DIR/f], after: "[a]\nx = 1\ny = $(touch pwned)\n\n[b]\n" }
  verify: test ! -e pwned
- name: creates a section
  args: { path: $DIR/f, section: a, option: y, value: z, mode: "0600" }
  expect: { change: [create $DIR/f], after: "\n[a]\ny = z\n", result: { mode: "0600" } }
- name: adds an option before the first section
  setup: printf 'a=1\n[s]\n' > f
  args: { path: $DIR/f, option: b, value: 2, no_extra_spaces: true }
  expect: { change: [change $DIR/f], after: "a=1\nb=2\n[s]\n" }
- name: keeps other values if exclusive is false
  setup: printf '[a]\nx = 1\nx = 2\n' > f
  args: { path: $DIR/f, section: a, option: x, values: [2, 3], exclusive: false }
  expect: { change: [change $DIR/f], after: "[a]\nx = 1\nx = 2\nx = 3\n" }
- name: ignores differences in spaces with ignore_spaces
  setup: printf '[a]\nx=1\n' > f
  args: { path: $DIR/f, section: a, option: x, value: 1, ignore_spaces: true }
  expect: { change: none }
- name: removes an option without a value
  setup: printf '[a]\nx=1\ny\n[b]\nz=1\n' > f
  args: { path: $DIR/f, section: a, option: y, state: absent }
  expect: { change: [change $DIR/f], after: "[a]\nx=1\n[b]\nz=1\n" }
- name: removes a section
  setup: printf '[a]\nx=1\n[b]\nz=1\n' > f
  args: { path: $DIR/f, section: a, state: absent }
  expect: { change: [change $DIR/f], after: "[b]\nz=1\n" }
- name: treats a null section as the lines before the first section
  setup: printf '[s]\nb=1\n' > f
  args: { path: $DIR/f, section: null, option: a, value: 1, no_extra_spaces: true }
  expect: { change: [change $DIR/f], after: "a=1\n[s]\nb=1\n" }
- name: returns Ansible's message for a new section
  setup: printf '[a]\nx = 1\n' > f
  args: { path: $DIR/f, section: b, option: x, value: 1 }
  expect: { change: [change $DIR/f], result: { msg: section and option added } }
- name: returns Ansible's message for a changed option
  setup: printf '[a]\nx = 1\n' > f
  args: { path: $DIR/f, section: a, option: x, value: 2 }
  expect: { change: [change $DIR/f], result: { msg: option changed } }
- name: returns Ansible's message for a new option
  setup: printf '[a]\nx = 1\n' > f
  args: { path: $DIR/f, section: a, option: y, value: 2 }
  expect: { change: [change $DIR/f], result: { msg: option added } }
