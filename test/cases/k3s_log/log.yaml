- name: returns empty results for a service without logs
  args: { unit: no-such-k3s }
  expect: { change: none, result: { cause: null, errors: [], last: [], text: [] } }
- name: returns the last errors and their likely cause
  needs: systemd
  setup: |
    cat >/etc/systemd/system/case.service <<'EOF'
    [Service]
    Type=oneshot
    ExecStart=/bin/sh -c 'seq -f "level=error msg=\\"%%g of before\\"" 150'
    ExecStart=/bin/echo 'time="2026-12-18T03:40:46Z" level=info msg="no space left for etcd cluster"'
    ExecStart=/bin/echo 'time="2026-12-18T03:40:47Z" level=fatal msg="listen tcp :6443: bind: address already in use"'
    EOF
    systemctl daemon-reload; systemctl start case; journalctl --sync
  cleanup: rm /etc/systemd/system/case.service; systemctl daemon-reload
  args: { unit: case, since: 1 }
  expect:
    change: none
    result:
      cause: "another program holds a port that k3s needs: stop it"
      errors:
        - 'level=error msg="147 of before"'
        - 'level=error msg="148 of before"'
        - 'level=error msg="149 of before"'
        - 'level=error msg="150 of before"'
        - 'level=fatal msg="listen tcp :6443: bind: address already in use"'
