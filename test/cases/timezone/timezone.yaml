- name: changes the time zone
  needs: systemd
  setup: echo Etc/UTC > /etc/timezone
  watch: readlink /etc/localtime; cat /etc/timezone 2>/dev/null || true
  cleanup: ln -sf /usr/share/zoneinfo/Etc/UTC /etc/localtime; echo Etc/UTC > /etc/timezone
  args: { name: Asia/Tokyo }
  expect: { runs: [1, 3] }
  verify: test "$(date +%Z)" = JST
