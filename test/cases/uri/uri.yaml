- name: reports no change for a GET request
  needs: systemd
  setup: &web |
    echo '{"a":1}' >"it's.json"; busybox httpd -f -p 127.0.0.1:8077 -h "$PWD" >/dev/null 2>&1 & echo $! >pid
    until curl -s -o /dev/null http://127.0.0.1:8077/; do sleep 0.1; done
  cleanup: &stop kill "$(cat pid)"
  args: { url: "http://127.0.0.1:8077/it's.json", return_content: true }
  expect: { change: none, result: { status: 200, content: "{\"a\":1}\n" } }
- name: saves the response to a file
  needs: systemd
  setup: *web
  cleanup: *stop
  args: { url: "http://127.0.0.1:8077/it's.json", dest: $DIR/to, mode: "0600" }
  expect: { change: [create $DIR/to], after: "{\"a\":1}\n", runs: [2, 3], result: { status: 200, mode: "0600" } }
  verify: cmp to "it's.json"
- name: changes nothing if the file matches the response
  needs: systemd
  setup: |
    echo '{"a":1}' >"it's.json"; cp "it's.json" to; busybox httpd -f -p 127.0.0.1:8077 -h "$PWD" >/dev/null 2>&1 & echo $! >pid
    until curl -s -o /dev/null http://127.0.0.1:8077/; do sleep 0.1; done
  cleanup: *stop
  args: { url: "http://127.0.0.1:8077/it's.json", dest: $DIR/to }
  expect: { change: none, runs: [2, 2] }
- name: reports a change for every PUT request
  needs: systemd
  setup: *web
  cleanup: *stop
  args: { url: "http://127.0.0.1:8077/it's.json", method: PUT, body: "x $(id)", status_code: 501 }
  expect: { change: ["PUT http://127.0.0.1:8077/it's.json"], runs: [0, 1], result: { status: 501 } }
  second_run: changed
- name: fails on an unexpected status
  needs: systemd
  setup: *web
  cleanup: *stop
  args: { url: http://127.0.0.1:8077/none }
  expect: { error: "http://127.0.0.1:8077/none returned status 404, expected 200", result: { status: 404 } }
- name: skips the request if the creates path exists
  needs: systemd
  setup: touch made
  args: { url: http://127.0.0.1:1/, method: POST, creates: $DIR/made }
  expect: { change: none }
