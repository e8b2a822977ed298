- name: Install the service that loads the table at boot
  copy: { src: tsplay-web.service, dest: <%= firewall_table_unit %>, mode: '0644' }
  register: firewall_table_service

# The rules load before the file changes, so an interrupted run leaves no file that the kernel lacks.
- name: Restrict the sources
  copy: { content: <%= vars.firewall_table.table %>, dest: <%= firewall_table_file %>, mode: '0644', validate: /usr/sbin/nft -f %s }
  register: firewall_table_update

- name: End the trial
  script: api-trial.sh end <%= firewall_table_file %>
  changed_when: false
  when: vars.firewall_heartbeats !== undefined

- name: Look for the loaded table
  inspect: { script: '/usr/sbin/nft list tables 2>/dev/null; exit 0' }
  register: firewall_tables

- name: Start the service that loads the table
  systemd:
    name: tsplay-web
    enabled: true
    state: "<%= firewall_tables.stdout_lines.includes('table inet tsplay-web') ? 'started' : 'restarted' %>"
    daemon_reload: <%= firewall_table_service.changed %>
  when: "!(ansible_check_mode && firewall_table_service.changed)"

- name: Record the change of the overlay's sources
  set_fact: { firewall_changed: true }
  when: firewall_table_update.changed && firewall_subjects.includes('overlay')
