- name: returns binary content unchanged
  setup: printf 'a\n\000b\n\n' > f
  args: { src: $DIR/f }
  expect: { change: none, result: { content: YQoAYgoK, encoding: base64, source: $DIR/f } }
- name: fails for a missing file
  args: { src: $DIR/none }
  expect: { error: no such file }
