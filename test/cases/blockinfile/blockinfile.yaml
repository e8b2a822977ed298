- name: appends a block
  setup: printf 'a\n' > f
  args: { path: $DIR/f, block: "1\n2\n" }
  expect:
    {
      change: [change $DIR/f],
      after: "a\n# BEGIN ANSIBLE MANAGED BLOCK\n1\n2\n# END ANSIBLE MANAGED BLOCK\n",
    }
- name: replaces a block in place
  setup: printf 'a\n# BEGIN x\nold\n# END x\nb\n' > f
  args: { path: $DIR/f, block: new, marker: "# {mark} x" }
  expect: { change: [change $DIR/f], after: "a\n# BEGIN x\nnew\n# END x\nb\n" }
- name: removes a block
  setup: printf 'a\n# BEGIN x\nold\n# END x\nb\n' > f
  args: { path: $DIR/f, state: absent, marker: "# {mark} x" }
  expect: { change: [change $DIR/f], after: "a\nb\n" }
- name: changes nothing if the block is already absent
  setup: printf 'a\n' > f
  args: { path: $DIR/f, state: absent }
  expect: { change: none }
- name: creates a missing file
  args: { path: $DIR/f, block: x, create: true, mode: "0600" }
  expect: { change: [create $DIR/f] }
- name: inserts a block before a matching line
  setup: printf 'a\nb\n' > f
  args: { path: $DIR/f, block: x, insertbefore: ^b, marker: "; {mark}" }
  expect: { change: [change $DIR/f], after: "a\n; BEGIN\nx\n; END\nb\n" }
- name: fails for a missing file
  args: { path: $DIR/f, block: x }
  expect: { error: does not exist }
- name: adds empty lines around the block
  setup: printf 'a\nb\n' > f
  args: { path: $DIR/f, block: x, marker: "# {mark}", insertafter: ^a, prepend_newline: true, append_newline: true }
  expect: { change: [change $DIR/f], after: "a\n\n# BEGIN\nx\n# END\n\nb\n" }
- name: returns Ansible's message for a replaced block
  setup: printf '# BEGIN ANSIBLE MANAGED BLOCK\na\n# END ANSIBLE MANAGED BLOCK\n' > f
  args: { path: $DIR/f, block: b }
  expect: { change: [change $DIR/f], result: { msg: Block inserted } }
- name: returns Ansible's message for a removed block
  setup: printf '# BEGIN ANSIBLE MANAGED BLOCK\na\n# END ANSIBLE MANAGED BLOCK\n' > f
  args: { path: $DIR/f, state: absent }
  expect: { change: [change $DIR/f], result: { msg: Block removed } }
- name: returns Ansible's message for a new file
  args: { path: $DIR/f, block: b, create: true }
  expect: { change: [create $DIR/f], result: { msg: File created } }
- name: supports a multi-line pattern in insertafter
  setup: printf 'a\nb\nc\nd\n' > f
  args: { path: $DIR/f, block: x, marker: '#{mark}', insertafter: '(?m)b\nc' }
  expect: { after: "a\nb\nc\n#BEGIN\nx\n#END\nd\n" }
- name: supports a multi-line pattern in insertbefore
  setup: printf 'a\nb\nc\nd\n' > f
  args: { path: $DIR/f, block: x, marker: '#{mark}', insertbefore: '(?m)b\nc' }
  expect: { after: "a\n#BEGIN\nx\n#END\nb\nc\nd\n" }
