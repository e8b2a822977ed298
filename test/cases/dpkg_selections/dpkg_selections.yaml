- name: holds a package
  needs: systemd
  watch: dpkg --get-selections
  cleanup: echo less install | dpkg --set-selections
  args: { name: less, selection: hold }
  expect: { change: ["less: install → hold"], result: { before: install, after: hold } }
  verify: test "$(apt-mark showhold)" = less
- name: fails for an unknown package
  needs: systemd
  args: { name: nothing-of-that, selection: hold }
  expect: { error: dpkg does not know the package nothing-of-that }
