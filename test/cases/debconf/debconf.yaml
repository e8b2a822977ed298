- name: preseeds an answer for a package that is not installed
  needs: systemd
  watch: debconf-show postfix
  cleanup: echo PURGE | debconf-communicate postfix
  args: { name: postfix, question: postfix/main_mailer_type, vtype: select, value: No configuration }
  expect: { change: ['answer postfix/main_mailer_type with "No configuration"'] }
  verify: debconf-show postfix | grep -q 'main_mailer_type. No configuration'
- name: hides a password in the summary
  needs: systemd
  cleanup: echo PURGE | debconf-communicate casepkg
  args: { name: casepkg, question: casepkg/password, vtype: password, value: "it's $(id)" }
  expect: { change: [answer casepkg/password] }
- name: accepts a YAML boolean
  needs: systemd
  cleanup: echo PURGE | debconf-communicate casepkg
  args: { name: casepkg, question: casepkg/start, vtype: boolean, value: true }
  expect: {}
- name: ignores the order of multiselect values
  needs: systemd
  setup: echo 'casepkg casepkg/maps multiselect b, c, a' | debconf-set-selections
  cleanup: echo PURGE | debconf-communicate casepkg
  args: { name: casepkg, question: casepkg/maps, vtype: multiselect, value: [c, a, b] }
  expect: { change: none }
- name: changes nothing without a question
  needs: systemd
  args: { name: tzdata }
  expect: { change: none }
