- name: creates a new link group
  needs: systemd
  setup: "printf '#!/bin/sh\\n' > one; chmod +x one"
  watch: ls -la /etc/alternatives /usr/local/bin
  cleanup: update-alternatives --remove-all case-alt
  args: { name: case-alt, link: /usr/local/bin/case-alt, path: $DIR/one }
  expect: {}
  verify: test "$(readlink -f /usr/local/bin/case-alt)" = "$DIR/one"
- name: registers the path in auto mode
  needs: systemd
  setup: touch one
  cleanup: update-alternatives --remove-all case-alt
  args: { name: case-alt, link: /usr/local/bin/case-alt, path: $DIR/one, state: auto }
  expect: {}
  verify: test "$(readlink -f /usr/local/bin/case-alt)" = "$DIR/one"
