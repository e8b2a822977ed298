- name: appends a new limit
  setup: "printf '# top\\n*  hard core 0 # none\\n' > f"
  args: { domain: "@adm", limit_type: soft, limit_item: nofile, value: 4096, comment: logs, dest: $DIR/f }
  expect: { after: "# top\n*  hard core 0 # none\n@adm\tsoft\tnofile\t4096\t#logs\n" }
- name: changes a value and keeps its comment
  setup: "printf '*  hard core 10 # none\\n* soft core 10\\n' > f; chmod 600 f"
  args: { domain: "*", limit_type: hard, limit_item: core, value: 0, dest: $DIR/f }
  expect: { after: "*\thard\tcore\t0\t# none\n* soft core 10\n" }
  verify: test "$(stat -c %a f)" = 600
- name: keeps a higher limit with use_max
  setup: printf '* hard nofile unlimited\n' > f
  args: { domain: "*", limit_type: hard, limit_item: nofile, value: 1024, use_max: true, dest: $DIR/f }
  expect: { change: none }
- name: keeps a lower limit with use_min
  setup: printf '* hard nofile 1000\n' > f
  args: { domain: "*", limit_type: hard, limit_item: nofile, value: unlimited, use_min: true, dest: $DIR/f }
  expect: { change: none }
- name: creates a missing file
  args: { domain: root, limit_type: "-", limit_item: nice, value: -20, dest: $DIR/limits.conf }
  expect: { after: "root\t-\tnice\t-20\n" }
