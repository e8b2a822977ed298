- name: applies and persists a setting
  needs: root
  setup: mkdir -p /etc/sysctl.d; cat /proc/sys/net/ipv4/ip_local_port_range > old
  watch: cat /proc/sys/net/ipv4/ip_local_port_range; ls -la /etc/sysctl.d
  cleanup: cat old > /proc/sys/net/ipv4/ip_local_port_range; rm -f /etc/sysctl.d/90-case.conf
  args: { name: net.ipv4.ip_local_port_range, value: "21000 61000", sysctl_file: /etc/sysctl.d/90-case.conf }
  expect: {}
  verify: grep -q '^21000.61000$' /proc/sys/net/ipv4/ip_local_port_range && grep -qx 'net.ipv4.ip_local_port_range=21000 61000' /etc/sysctl.d/90-case.conf
- name: reload applies the value without sysctl_set
  args: { name: kernel.no_such_setting, value: 1, sysctl_file: $DIR/f, sysctl_set: false, reload: true }
  expect: { error: no_such_setting }
