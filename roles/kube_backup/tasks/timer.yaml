- name: Write the timer
  copy: { content: <%= item.content %>, dest: <%= item.dest %>, mode: '0644' }
  loop: <%= kube_timer_files %>
  loop_control: { label: <%= item.dest %> }
  register: kube_timer_written

- name: Start the timer
  systemd:
    name: tsplay-backup.timer
    enabled: true
    state: "<%= kube_timer_written.changed ? 'restarted' : 'started' %>"
    daemon_reload: <%= kube_timer_written.changed %>
