- name: creates a group with a GID
  needs: systemd
  watch: cat /etc/group /etc/gshadow
  cleanup: 'groupdel case-g || :'
  args: { name: case-g, gid: 4401 }
  expect: { result: { state: present, gid: 4401 } }
  verify: 'test "$(getent group case-g)" = case-g:x:4401:'
- name: creates a group without groupadd
  needs: root
  shells: [busybox]
  watch: cat /etc/group
  cleanup: sed -i /^case-b:/d /etc/group
  args: { name: case-b, gid: 4404 }
  expect: { result: { gid: 4404 } }
  verify: grep -qx 'case-b:x:4404:' /etc/group && test "$(ls /etc | grep -c '^group')" = 1
- name: changes the GID without groupmod
  needs: root
  shells: [busybox]
  setup: echo case-b:x:4404:root >> /etc/group
  watch: cat /etc/group
  cleanup: sed -i /^case-b:/d /etc/group
  args: { name: case-b, gid: 4405 }
  expect: { result: { gid: 4405 } }
  verify: grep -qx 'case-b:x:4405:root' /etc/group
- name: removes a group without groupdel
  needs: root
  shells: [busybox]
  setup: echo case-b:x:4404:root >> /etc/group
  watch: cat /etc/group
  args: { name: case-b, state: absent }
  expect: { result: { state: absent } }
  verify: "! grep -q case-b /etc/group"
- name: refuses to remove a primary group
  needs: root
  shells: [busybox]
  watch: cat /etc/group
  args: { name: root, state: absent }
  expect: { error: root is the primary group of a user }
- name: allows a duplicate GID with non_unique
  needs: root
  watch: cat /etc/group
  cleanup: sed -i /^case-b:/d /etc/group
  args: { name: case-b, gid: 0, non_unique: true }
  expect: { result: { gid: 0 } }
- name: changes the GID
  needs: systemd
  setup: groupadd -g 4402 case-g
  cleanup: groupdel case-g
  args: { name: case-g, gid: 4403 }
  expect: { result: { gid: 4403 } }
- name: removes a group
  needs: systemd
  setup: groupadd case-g
  watch: cat /etc/group
  args: { name: case-g, state: absent }
  expect: { result: { state: absent } }
  verify: "! grep -q case-g /etc/group"
- name: changes nothing if the group is already absent
  needs: root
  args: { name: case-none, state: absent }
  expect: { change: none }
- name: picks a GID from a range
  needs: systemd
  cleanup: groupdel case-g
  args: { name: case-g, gid_min: 4430, gid_max: 4439 }
  expect: { result: { gid: 4430 } }
