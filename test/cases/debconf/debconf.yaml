- name: an answer, for a package that is not there yet
  needs: systemd
  watch: debconf-show postfix
  cleanup: echo PURGE | debconf-communicate postfix
  args: { name: postfix, question: postfix/main_mailer_type, vtype: select, value: No configuration }
  expect: { change: ['answer postfix/main_mailer_type with "No configuration"'] }
  verify: debconf-show postfix | grep -q 'main_mailer_type. No configuration'
- name: a password, which is not shown
  needs: systemd
  cleanup: echo PURGE | debconf-communicate casepkg
  args: { name: casepkg, question: casepkg/password, vtype: password, value: "it's $(id)" }
  expect: { change: [answer casepkg/password] }
- name: a boolean in another word
  needs: systemd
  cleanup: echo PURGE | debconf-communicate casepkg
  args: { name: casepkg, question: casepkg/start, vtype: boolean, value: true }
  expect: {}
- name: the choices of a list in another order
  needs: systemd
  setup: echo 'casepkg casepkg/maps multiselect b, c, a' | debconf-set-selections
  cleanup: echo PURGE | debconf-communicate casepkg
  args: { name: casepkg, question: casepkg/maps, vtype: multiselect, value: [c, a, b] }
  expect: { change: none }
- name: only the answers that are there
  needs: systemd
  args: { name: tzdata }
  expect: { change: none }
