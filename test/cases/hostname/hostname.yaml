- name: changes the hostname
  needs: root
  setup: uname -n > old
  watch: uname -n; cat /etc/hostname
  cleanup: hostname "$(cat old)"; cp old /etc/hostname
  args: { name: case-renamed }
  expect: { runs: [1, 3] }
  verify: test "$(uname -n)" = case-renamed && test "$(cat /etc/hostname)" = case-renamed
