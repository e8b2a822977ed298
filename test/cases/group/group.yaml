- name: a group with a number
  needs: systemd
  watch: cat /etc/group /etc/gshadow
  cleanup: 'groupdel case-g || :'
  args: { name: case-g, gid: 4401 }
  expect: { result: { state: present, gid: 4401 } }
  verify: 'test "$(getent group case-g)" = case-g:x:4401:'
- name: a new one on a host that has no groupadd
  needs: root
  shells: [busybox]
  watch: cat /etc/group
  cleanup: sed -i /^case-b:/d /etc/group
  args: { name: case-b, gid: 4404 }
  expect: { result: { gid: 4404 } }
  verify: grep -qx 'case-b:x:4404:' /etc/group && test "$(ls /etc | grep -c '^group')" = 1
- name: another number on a host that has no groupmod
  needs: root
  shells: [busybox]
  setup: echo case-b:x:4404:root >> /etc/group
  watch: cat /etc/group
  cleanup: sed -i /^case-b:/d /etc/group
  args: { name: case-b, gid: 4405 }
  expect: { result: { gid: 4405 } }
  verify: grep -qx 'case-b:x:4405:root' /etc/group
- name: removed on a host that has no groupdel
  needs: root
  shells: [busybox]
  setup: echo case-b:x:4404:root >> /etc/group
  watch: cat /etc/group
  args: { name: case-b, state: absent }
  expect: { result: { state: absent } }
  verify: "! grep -q case-b /etc/group"
- name: the group of a user is not removed
  needs: root
  shells: [busybox]
  watch: cat /etc/group
  args: { name: root, state: absent }
  expect: { error: root is the primary group of a user }
- name: a number that is taken, where it may be
  needs: root
  watch: cat /etc/group
  cleanup: sed -i /^case-b:/d /etc/group
  args: { name: case-b, gid: 0, non_unique: true }
  expect: { result: { gid: 0 } }
- name: another number
  needs: systemd
  setup: groupadd -g 4402 case-g
  cleanup: groupdel case-g
  args: { name: case-g, gid: 4403 }
  expect: { result: { gid: 4403 } }
- name: removed
  needs: systemd
  setup: groupadd case-g
  watch: cat /etc/group
  args: { name: case-g, state: absent }
  expect: { result: { state: absent } }
  verify: "! grep -q case-g /etc/group"
- name: none there to remove
  needs: root
  args: { name: case-none, state: absent }
  expect: { change: none }
- name: a GID in a range
  needs: systemd
  cleanup: groupdel case-g
  args: { name: case-g, gid_min: 4430, gid_max: 4439 }
  expect: { result: { gid: 4430 } }
