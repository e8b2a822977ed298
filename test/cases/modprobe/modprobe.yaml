- name: loads a module at boot
  needs: systemd
  watch: ls -la /etc/modules-load.d
  cleanup: rm -f /etc/modules-load.d/overlay.conf
  args: { name: overlay, persistent: present }
  expect: { runs: [1, 3] }
  verify: test "$(cat /etc/modules-load.d/overlay.conf)" = overlay
- name: persists module parameters
  needs: systemd
  setup: "printf '# by hand\\nblacklist floppy\\noptions overlay old=1\\n' > /etc/modprobe.d/overlay.conf"
  watch: ls -la /etc/modules-load.d /etc/modprobe.d
  cleanup: rm -f /etc/modules-load.d/overlay.conf /etc/modprobe.d/overlay.conf
  args: { name: overlay, params: metacopy=N  redirect_dir=N, persistent: present }
  expect: { change: [load it at boot], runs: [1, 4] }
  verify: "printf '# by hand\\nblacklist floppy\\noptions overlay metacopy=N\\noptions overlay redirect_dir=N\\n' | cmp - /etc/modprobe.d/overlay.conf"
- name: stops loading a module at boot
  needs: systemd
  setup: mkdir -p /etc/modules-load.d; echo overlay > /etc/modules-load.d/overlay.conf; echo options overlay a=1 > /etc/modprobe.d/overlay.conf
  cleanup: rm -f /etc/modules-load.d/overlay.conf /etc/modprobe.d/overlay.conf
  args: { name: overlay, persistent: absent }
  expect: { change: [do not load it at boot], runs: [1, 3] }
  verify: test ! -e /etc/modules-load.d/overlay.conf && test ! -e /etc/modprobe.d/overlay.conf
