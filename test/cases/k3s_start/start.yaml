- name: starts and enables a service
  needs: systemd
  setup: "printf '[Service]\\nExecStart=/bin/sleep 1000\\n[Install]\\nWantedBy=multi-user.target\\n' > /etc/systemd/system/case.service; systemctl daemon-reload"
  watch: systemctl is-active case || systemctl is-enabled case || true
  cleanup: systemctl disable --now case; rm /etc/systemd/system/case.service; systemctl daemon-reload
  args: { unit: case, data_dir: /var/lib/rancher/k3s, timeout: 30 }
  expect: { change: [enable case.service, start case.service] }
  verify: systemctl is-active case && systemctl is-enabled case
- name: waits for a start that is in progress
  needs: systemd
  setup: |
    cat >/etc/systemd/system/case.service <<'EOF'
    [Service]
    Type=notify
    NotifyAccess=all
    ExecStart=/bin/sh -c 'until pgrep -fx "systemctl start -- case"; do sleep 0.2; done; systemd-notify --ready; sleep 1000'
    [Install]
    WantedBy=multi-user.target
    EOF
    systemctl daemon-reload
    systemctl enable --now --no-block case
    until [ "$(systemctl is-active case)" = activating ]; do sleep 0.1; done
  cleanup: systemctl disable --now case; rm /etc/systemd/system/case.service; systemctl daemon-reload
  args: { unit: case, data_dir: /var/lib/rancher/k3s, timeout: 30 }
  expect: { change: [wait for the start of case.service] }
  verify: systemctl is-active case
- name: restarts a service with its modified unit file
  needs: systemd
  setup: |
    printf '[Service]\nExecStart=/bin/sleep 1000\n[Install]\nWantedBy=multi-user.target\n' >/etc/systemd/system/case.service
    systemctl daemon-reload
    systemctl enable --now case
    sed -i s/1000/2000/ /etc/systemd/system/case.service
  cleanup: systemctl disable --now case; rm /etc/systemd/system/case.service; systemctl daemon-reload
  args: { unit: case, data_dir: /var/lib/rancher/k3s, restart: true, timeout: 30 }
  expect: { change: [restart case.service] }
  verify: "tr '\\0' ' ' </proc/$(systemctl show -p MainPID case | cut -d= -f2)/cmdline | grep 'sleep 2000'"
  second_run: changed
- name: fails if the service keeps retrying a permanent error
  needs: systemd
  setup: |
    cat >/etc/systemd/system/case.service <<'EOF'
    [Service]
    Type=notify
    TimeoutStartSec=0
    ExecStart=/bin/sh -c 'while :; do echo "level=error msg=\\"Failed to validate connection to cluster at https://a:6443: token CA hash does not match\\""; sleep 0.5; done'
    [Install]
    WantedBy=multi-user.target
    EOF
    systemctl daemon-reload
  cleanup: systemctl disable --now case; rm /etc/systemd/system/case.service; systemctl daemon-reload
  args: { unit: case, data_dir: /var/lib/rancher/k3s, timeout: 60 }
  expect: { error: "could not start case.service because it" }
- name: retries after a transient failure
  needs: systemd
  setup: |
    cat >/etc/systemd/system/case.service <<'EOF'
    [Service]
    Type=notify
    NotifyAccess=all
    ExecStart=/bin/sh -c '[ -e /run/case-ended ] || { touch /run/case-ended; echo "level=fatal msg=\\"leaderelection lost for k3s\\""; exit 1; }; systemd-notify --ready; sleep 1000'
    [Install]
    WantedBy=multi-user.target
    EOF
    systemctl daemon-reload
  cleanup: systemctl disable --now case; rm -f /etc/systemd/system/case.service /run/case-ended; systemctl daemon-reload
  args: { unit: case, data_dir: /var/lib/rancher/k3s, timeout: 60 }
  expect: {}
  verify: systemctl is-active case
- name: reports the likely cause if the service exits
  needs: systemd
  setup: |
    cat >/etc/systemd/system/case.service <<'EOF'
    [Service]
    Type=notify
    ExecStart=/bin/sh -c 'echo "level=fatal msg=\\"no space left on device\\""; exit 1'
    [Install]
    WantedBy=multi-user.target
    EOF
    systemctl daemon-reload
  cleanup: systemctl disable --now case; rm /etc/systemd/system/case.service; systemctl daemon-reload
  args: { unit: case, data_dir: /var/lib/rancher/k3s, timeout: 60 }
  expect: { error: "likely: a disk is full" }
- name: waits for a new token that the servers refuse at first
  needs: systemd
  setup: |
    cat >/etc/systemd/system/case.service <<'EOF'
    [Service]
    Type=notify
    NotifyAccess=all
    ExecStart=/bin/sh -c 'for n in 1 2 3 4 5 6 7 8; do echo "level=info msg=\\"server is not ready: not authorized\\""; sleep 0.5; done; systemd-notify --ready; sleep 1000'
    [Install]
    WantedBy=multi-user.target
    EOF
    systemctl daemon-reload
  cleanup: systemctl disable --now case; rm /etc/systemd/system/case.service; systemctl daemon-reload
  args: { unit: case, data_dir: /var/lib/rancher/k3s, timeout: 60, token_grace: 60 }
  expect: {}
  verify: systemctl is-active case
