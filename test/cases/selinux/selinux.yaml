- name: updates the config and requires a reboot if SELinux is disabled
  setup: printf '# SELINUX= can be\nSELINUX=disabled\nSELINUXTYPE=mls\n' > config
  args: { state: enforcing, policy: targeted, configfile: $DIR/config }
  expect:
    change: [change $DIR/config]
    after: "# SELINUX= can be\nSELINUX=enforcing\nSELINUXTYPE=targeted\n"
    runs: [2, 3]
    result: { reboot_required: true, state: disabled }
- name: changes nothing if the config is up to date
  setup: printf 'SELINUX=disabled\n' > config
  args: { state: disabled, configfile: $DIR/config }
  expect: { change: none, runs: [2, 2], result: { reboot_required: false } }
- name: fails on a host without SELinux
  args: { state: permissive, configfile: $DIR/none }
  expect: { error: "SELinux is not installed on this host: $DIR/none does not exist" }
- name: accepts state disabled on a host without SELinux
  args: { state: disabled, configfile: $DIR/none }
  expect: { change: none, runs: [2, 2] }
