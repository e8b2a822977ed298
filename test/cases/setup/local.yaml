- name: reads custom facts from programs and files
  setup: |
    printf '#!/bin/sh\nprintf "{\\"a\\": \\"== end\\"}"\n' >'it is.fact'
    chmod +x 'it is.fact'
    printf '[Rack]\nRow = $(id) 7\n' >static.fact
    printf '#!/bin/sh\nexit 3\n' >broken.fact
    chmod +x broken.fact
    printf '#!/bin/sh\nwhile :; do echo 123456789; done\n' >endless.fact
    chmod +x endless.fact
    printf 'x' >not-a-fact
  args: { gather_subset: "!all,!min,local", fact_path: $DIR }
  expect:
    change: none
    runs: [1, 1]
    result:
      facts:
        local:
          it is: { a: "== end" }
          static: { Rack: { row: $(id) 7 } }
          broken: "error: broken.fact ended with exit code 3"
          endless: "error: endless.fact printed more than 64 KiB"
- name: returns no custom facts if the directory is missing
  args: { gather_subset: "!min,local", fact_path: $DIR/none }
  expect: { change: none, runs: [1, 1], result: { facts: { local: {} } } }
- name: gathers all groups in one round trip
  args: {}
  expect: { change: none, runs: [1, 1] }
