- name: add
  setup: printf 'a\n' > f
  args: { path: $DIR/f, block: "1\n2\n" }
  expect:
    {
      change: [change $DIR/f],
      after: "a\n# BEGIN ANSIBLE MANAGED BLOCK\n1\n2\n# END ANSIBLE MANAGED BLOCK\n",
    }
- name: replace in its place
  setup: printf 'a\n# BEGIN x\nold\n# END x\nb\n' > f
  args: { path: $DIR/f, block: new, marker: "# {mark} x" }
  expect: { change: [change $DIR/f], after: "a\n# BEGIN x\nnew\n# END x\nb\n" }
- name: remove
  setup: printf 'a\n# BEGIN x\nold\n# END x\nb\n' > f
  args: { path: $DIR/f, state: absent, marker: "# {mark} x" }
  expect: { change: [change $DIR/f], after: "a\nb\n" }
- name: nothing to remove
  setup: printf 'a\n' > f
  args: { path: $DIR/f, state: absent }
  expect: { change: none }
- name: create, after a line
  args: { path: $DIR/f, block: x, create: true, mode: "0600" }
  expect: { change: [create $DIR/f] }
- name: before a line
  setup: printf 'a\nb\n' > f
  args: { path: $DIR/f, block: x, insertbefore: ^b, marker: "; {mark}" }
  expect: { change: [change $DIR/f], after: "a\n; BEGIN\nx\n; END\nb\n" }
- name: no file
  args: { path: $DIR/f, block: x }
  expect: { error: does not exist }
- name: with empty lines around it, where there are none
  setup: printf 'a\nb\n' > f
  args: { path: $DIR/f, block: x, marker: "# {mark}", insertafter: ^a, prepend_newline: true, append_newline: true }
  expect: { change: [change $DIR/f], after: "a\n\n# BEGIN\nx\n# END\n\nb\n" }
- name: what Ansible says of a block that is replaced
  setup: printf '# BEGIN ANSIBLE MANAGED BLOCK\na\n# END ANSIBLE MANAGED BLOCK\n' > f
  args: { path: $DIR/f, block: b }
  expect: { change: [change $DIR/f], result: { msg: Block inserted } }
- name: what Ansible says of a block that is removed
  setup: printf '# BEGIN ANSIBLE MANAGED BLOCK\na\n# END ANSIBLE MANAGED BLOCK\n' > f
  args: { path: $DIR/f, state: absent }
  expect: { change: [change $DIR/f], result: { msg: Block removed } }
- name: what Ansible says of a new file
  args: { path: $DIR/f, block: b, create: true }
  expect: { change: [create $DIR/f], result: { msg: File created } }
- name: insertafter with an expression over several lines
  setup: printf 'a\nb\nc\nd\n' > f
  args: { path: $DIR/f, block: x, marker: '#{mark}', insertafter: '(?m)b\nc' }
  expect: { after: "a\nb\nc\n#BEGIN\nx\n#END\nd\n" }
- name: insertbefore with an expression over several lines
  setup: printf 'a\nb\nc\nd\n' > f
  args: { path: $DIR/f, block: x, marker: '#{mark}', insertbefore: '(?m)b\nc' }
  expect: { after: "a\n#BEGIN\nx\n#END\nb\nc\nd\n" }
