- name: returns immediately if the path exists
  setup: touch f
  args: { path: $DIR/f }
  expect: { change: none, result: { state: started, elapsed: 0 } }
- name: times out if the path does not appear
  args: { path: $DIR/f, timeout: 1, sleep: 0.2 }
  expect: { error: "is not started after 1 s" }
- name: waits until the path appears
  setup: (sleep 1; touch f) >/dev/null 2>&1 &
  args: { path: $DIR/f, timeout: 5, sleep: 0.1 }
  expect: { runs: [1, 2] }
  second_run: skip
- name: finds a matching line
  setup: printf 'a\nready 5\n' > f
  args: { path: $DIR/f, search_regex: "^ready [0-9]+$" }
  expect: { change: none }
- name: treats a closed port as stopped
  args: { port: 1, state: stopped }
  expect: { change: none }
- name: times out if the port does not open
  args: { port: 1, timeout: 0 }
  expect: { error: "127.0.0.1:1 is not started after 0 s" }
- name: treats a port without connections as drained
  args: { port: 1, state: drained, exclude_hosts: ["10.0.0.1", "::1", localhost] }
  expect: { change: none, result: { state: drained, port: 1 } }
- name: does not treat the SSH port as drained during its own session
  needs: root
  args: { host: 0.0.0.0, port: 22, state: drained, timeout: 0 }
  expect: { error: "0.0.0.0:22 is not drained after 0 s" }
- name: ignores connections to another local address
  needs: root
  args: { host: 127.0.0.9, port: 22, state: drained }
  expect: { change: none }
- name: ignores connections outside active_connection_states
  needs: root
  args: { host: 0.0.0.0, port: 22, state: drained, active_connection_states: SYN_SENT }
  expect: { change: none }
- name: returns the groups of search_regex
  setup: printf 'x\nlistens on port 80.\n' > f
  args: { path: $DIR/f, search_regex: 'port\s(?P<port>\d+)', timeout: 1 }
  expect: { change: none, result: { match_groups: ["80"], match_groupdict: { port: "80" } } }
