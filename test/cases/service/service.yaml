- name: starts and enables a service
  needs: systemd
  setup: printf '[Service]\nExecStart=/bin/sleep 1000\n[Install]\nWantedBy=multi-user.target\n' > /etc/systemd/system/case.service;
    systemctl daemon-reload
  watch: systemctl is-active case || systemctl is-enabled case || true
  cleanup: systemctl disable --now case; rm /etc/systemd/system/case.service; systemctl daemon-reload
  args:
    name: case
    state: started
    enabled: true
  expect:
    result:
      state: started
      enabled: true
  verify: systemctl is-active case && systemctl is-enabled case
- name: stops a service
  needs: systemd
  setup: printf '[Service]\nExecStart=/bin/sleep 1000\n[Install]\nWantedBy=multi-user.target\n' > /etc/systemd/system/case.service;
    systemctl daemon-reload; systemctl start case
  watch: systemctl show -p MainPID case
  cleanup: rm /etc/systemd/system/case.service; systemctl daemon-reload
  args:
    name: case
    state: stopped
  expect: {}
  verify: '! systemctl is-active case'
- name: fails for an unknown service
  needs: systemd
  args:
    name: no-such-service
    state: started
  expect:
    error: no-such-service
- name: reloads changed unit files without a service name
  needs: systemd
  setup: |
    printf '[Service]\nExecStart=/bin/sleep 1000\n' >/etc/systemd/system/case.service; systemctl daemon-reload; systemctl start case
    printf '[Service]\nExecStart=/bin/sleep 2000\n' >/etc/systemd/system/case.service; touch -d '+2 seconds' /etc/systemd/system/case.service
  cleanup: systemctl stop case; rm /etc/systemd/system/case.service; systemctl daemon-reload
  args: { daemon_reload: true }
  expect: { change: [reload the unit files] }
  verify: test "$(systemctl show -p NeedDaemonReload case)" = NeedDaemonReload=no
- name: unmasks and starts a service
  needs: systemd
  setup: |
    printf '[Service]\nExecStart=/bin/sleep 1000\n' >/usr/lib/systemd/system/case.service; systemctl daemon-reload
    systemctl mask case
  cleanup: systemctl stop case; rm /usr/lib/systemd/system/case.service; systemctl daemon-reload
  args: { name: case, masked: false, state: started }
  expect: { change: [unmask case.service, start case.service] }
  verify: systemctl is-active case
