- name: stores a rule while ufw is disabled
  needs: systemd
  watch: cat /etc/ufw/user.rules
  args:
    rule: allow
    port: '4444'
    proto: tcp
    from_ip: 10.9.8.0/24
    comment: case é
  expect: {}
  verify: 'grep -q ''4444'' /etc/ufw/user.rules && ! ufw status | grep -qx ''Status: active'''
  cleanup: ufw delete allow proto tcp from 10.9.8.0/24 to any port 4444 >/dev/null
- name: adds no IPv6 rule for 0.0.0.0/0
  needs: systemd
  args: { rule: allow, port: '4445', from_ip: 0.0.0.0/0 }
  expect: { change: [ufw allow in from 0.0.0.0/0 to any port 4445] }
  verify: grep -q 4445 /etc/ufw/user.rules && ! grep -q 4445 /etc/ufw/user6.rules
  cleanup: ufw delete allow 4445 >/dev/null
- name: adds a route rule with only interface_out
  needs: systemd
  args: { rule: allow, route: true, interface_out: case0 }
  expect: {}
  verify: grep -q -e '-o case0' /etc/ufw/user.rules
  cleanup: ufw route delete allow out on case0 >/dev/null
