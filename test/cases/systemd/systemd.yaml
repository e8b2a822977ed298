- name: starts and enables a unit
  needs: systemd
  setup: "printf '[Service]\\nExecStart=/bin/sleep 1000\\n[Install]\\nWantedBy=multi-user.target\\n' > /etc/systemd/system/case.service; systemctl daemon-reload"
  watch: systemctl is-active case || systemctl is-enabled case || true
  cleanup: systemctl disable --now case; rm /etc/systemd/system/case.service; systemctl daemon-reload
  args: { name: case, state: started, enabled: true }
  expect: { result: { state: started, enabled: true } }
  verify: systemctl is-active case && systemctl is-enabled case
- name: restarts a unit on every run
  needs: systemd
  setup: "printf '[Service]\\nExecStart=/bin/sleep 1000\\n' > /etc/systemd/system/case.service; systemctl daemon-reload; systemctl start case"
  watch: systemctl show -p MainPID case
  cleanup: systemctl stop case; rm /etc/systemd/system/case.service; systemctl daemon-reload
  args: { name: case, state: restarted }
  expect: {}
  second_run: changed
- name: masks a unit
  needs: systemd
  setup: "printf '[Service]\\nExecStart=/bin/true\\n' > /run/systemd/system/case.service; systemctl daemon-reload"
  watch: ls -la /etc/systemd/system
  cleanup: systemctl unmask case; rm -f /run/systemd/system/case.service; systemctl daemon-reload
  args: { name: case, masked: true }
  expect: {}
  verify: test "$(readlink /etc/systemd/system/case.service)" = /dev/null
- name: permanently enables a unit that is enabled only at runtime
  needs: systemd
  setup: printf '[Service]\nExecStart=/bin/true\n[Install]\nWantedBy=multi-user.target\n' >/etc/systemd/system/case-once.service; systemctl enable --runtime case-once
  cleanup: systemctl disable case-once; systemctl disable --runtime case-once; rm /etc/systemd/system/case-once.service; systemctl daemon-reload
  args: { name: case-once, enabled: true }
  expect: { change: [enable case-once.service] }
