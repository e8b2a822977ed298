- name: updates an fstab entry and keeps other lines
  setup: printf '# top\n/dev/a / ext4 defaults 0 1\n/old  /mnt/x ext4 ro\n' > fstab
  args: { path: /mnt/x, src: "//h/a b", fstype: cifs, opts: ro, state: present, fstab: $DIR/fstab, boot: false }
  expect: { after: "# top\n/dev/a / ext4 defaults 0 1\n//h/a\\040b /mnt/x cifs ro,noauto 0 0\n", runs: [2, 3] }
- name: recognizes an entry with different formatting
  setup: printf '/a\t/mnt/x   ext4\tro\n' > fstab
  args: { path: /mnt/x/, src: /a, fstype: ext4, opts: ro, state: present, fstab: $DIR/fstab }
  expect: { change: none, runs: [2, 2] }
- name: removes an fstab entry
  setup: printf '/a /mnt/x ext4 ro\n/b /mnt/y ext4 ro\n' > fstab
  args: { path: /mnt/x, state: absent, fstab: $DIR/fstab }
  expect: { after: "/b /mnt/y ext4 ro\n", runs: [2, 3] }
- name: adds a swap entry without a mount point
  setup: printf '/dev/a none swap sw 0 0\n' > fstab
  args: { path: none, src: /swapfile, fstype: swap, opts: sw, state: present, fstab: $DIR/fstab }
  expect: { after: "/dev/a none swap sw 0 0\n/swapfile none swap sw 0 0\n", runs: [2, 3] }
- name: removes one of two swap entries
  setup: printf '/dev/a none swap sw 0 0\n/swapfile none swap sw 0 0\n' > fstab
  args: { path: none, src: /swapfile, fstype: swap, state: absent, fstab: $DIR/fstab }
  expect: { after: "/dev/a none swap sw 0 0\n", runs: [2, 3] }
- name: ephemeral applies changed options
  needs: systemd
  setup: mkdir m; mount -t tmpfs -o size=1m tmpfs m
  cleanup: umount m
  args: { path: $DIR/m, src: tmpfs, fstype: tmpfs, opts: "size=2m,noexec", state: ephemeral }
  expect: { change: [remount $DIR/m], runs: [2, 3] }
