# A job without a marker, two jobs of one name, and a file without a final line break.
- hosts: all
  gather_facts: false
  become: true
  tasks:
    - shell: |
        echo '0 3 * * * /bin/true backup' | crontab -
        printf '#Ansible: a\n0 1 * * * root /bin/true\n#Ansible: a\n0 2 * * * root /bin/true\n' | tee /etc/cron.d/twice /etc/cron.d/both
        printf '#Ansible: a\n0 1 * * * root /bin/true' >/etc/cron.d/unended
        printf 'A=b\r\n\r\n' >/etc/cron.d/crlf; echo A=b >/etc/cron.d/variable
    - cron: { name: backup, minute: "0", hour: "3", job: /bin/true backup }
    - cron: { name: a, cron_file: twice, state: absent }
    - cron: { name: a, cron_file: both, user: root, minute: "0", hour: "4", job: /bin/true }
    - cron: { name: a, cron_file: unended, user: root, minute: "0", hour: "1", job: /bin/true }
    - cron: { name: a, cron_file: crlf, user: root, special_time: daily, job: /bin/true }
    - cron: { name: A, env: true, cron_file: variable, state: absent }
    - shell: crontab -l; cd /etc/cron.d; cat twice || echo removed; grep -c '^0 4' both; wc -l <unended; wc -c <crlf; wc -c <variable
      register: state
    - assert:
        that: state.stdout_lines == expected
      vars:
        expected: ["#Ansible: backup", 0 3 * * * /bin/true backup, removed, "2", "2", "39", "0"]
