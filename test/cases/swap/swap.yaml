- name: comments out swap entries in fstab
  needs: root
  setup: printf 'UUID=1 / ext4 defaults 0 1\n/dev/sda9 none swap sw 0 0\n' >fstab
  args:
    state: absent
    fstab: $DIR/fstab
  expect:
    change:
    - change $DIR/fstab
    runs:
    - 2
    - 3
    after: 'UUID=1 / ext4 defaults 0 1

      # /dev/sda9 none swap sw 0 0

      '
- name: changes nothing if there is no swap
  needs: root
  setup: printf '# none\n' >fstab
  args:
    state: absent
    fstab: $DIR/fstab
  expect:
    change: none
    runs:
    - 2
    - 2
- name: refuses to replace a file that is not a swap file
  setup: echo data >f; touch fstab
  args: { state: present, path: $DIR/f, size: 0M, fstab: $DIR/fstab }
  expect: { error: exists and is not a swap file }
  verify: test "$(cat f)" = data
