- name: adds a job to root's crontab and keeps other jobs
  needs: systemd
  setup: echo '1 2 3 4 5 other' | crontab -
  watch: crontab -l
  cleanup: crontab -r
  args: { name: case, minute: "5", job: "echo 'it is $HOME' \\%" }
  expect: {}
  verify: test "$(crontab -l | tail -n 3 | head -n 1)" = '1 2 3 4 5 other' && crontab -l | grep -Fq "5 * * * * echo 'it is \$HOME'"
- name: removes a job
  needs: systemd
  setup: "printf '#Ansible: case\\n* * * * * true\\n1 2 3 4 5 other\\n' | crontab -"
  cleanup: crontab -r
  args: { name: case, state: absent }
  expect: {}
  verify: test "$(crontab -l)" = '1 2 3 4 5 other'
- name: creates a file in cron.d
  needs: systemd
  watch: ls -la --full-time /etc/cron.d
  cleanup: rm -f /etc/cron.d/case
  args: { name: case, special_time: daily, user: debian, job: "true", cron_file: case }
  expect: {}
  verify: "test \"$(cat /etc/cron.d/case)\" = \"$(printf '#Ansible: case\\n@daily debian true')\""
- name: keeps the next marker when removing a marker without a job
  needs: systemd
  setup: "printf '#Ansible: a\\n#Ansible: b\\n@yearly root true\\n' >/etc/cron.d/case-marker"
  cleanup: rm /etc/cron.d/case-marker
  args: { name: a, cron_file: case-marker, state: absent }
  expect: { after: "#Ansible: b\n@yearly root true\n" }
- name: removes a cron.d file together with its last job
  needs: systemd
  setup: "printf '#Ansible: a\\n@yearly root true\\n \\n' >/etc/cron.d/case.last"
  cleanup: rm -f /etc/cron.d/case.last
  args: { name: a, cron_file: case.last, state: absent }
  expect: { runs: [1, 3] }
  verify: test ! -e /etc/cron.d/case.last
