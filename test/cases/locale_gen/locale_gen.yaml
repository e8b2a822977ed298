- name: fails for an unsupported locale
  needs: systemd
  setup: apt-get -qq update; DEBIAN_FRONTEND=noninteractive apt-get -qq install -y --no-install-recommends locales >/dev/null
  watch: locale -a; cat /etc/locale.gen
  args: { name: [de_DE.ISO-8859-1, de_DE.UTF-8@none] }
  expect: { error: this host has no locale }
- name: generates a locale
  needs: systemd
  setup: apt-get -qq update; DEBIAN_FRONTEND=noninteractive apt-get -qq install -y --no-install-recommends locales >/dev/null
  watch: locale -a; cat /etc/locale.gen
  args: { name: de_AT.UTF-8 }
  expect: { change: [generate the locale de_AT.UTF-8], runs: [1, 3] }
  verify: locale -a | grep -q '^de_AT.utf8$' && grep -q '^de_AT.UTF-8 UTF-8$' /etc/locale.gen
- name: removes a locale
  needs: systemd
  setup: apt-get -qq update; DEBIAN_FRONTEND=noninteractive apt-get -qq install -y --no-install-recommends locales >/dev/null;
    echo 'de_AT.UTF-8 UTF-8' >/etc/locale.gen; locale-gen >/dev/null
  args: { name: de_AT.UTF-8, state: absent }
  expect: { change: [remove the locale de_AT.UTF-8], runs: [1, 3] }
  verify: "! locale -a | grep -q de_AT && grep -q '^# de_AT.UTF-8 UTF-8$' /etc/locale.gen"
