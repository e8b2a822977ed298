# The user may keep other files in the directory of k3s_files, so a record lists those that tsplay wrote.
- name: Read the record of k3s_files
  inspect: { script: '[ ! -e "$1" ] || cat "$1"', argv: [<%= k3s_files_record %>] }
  register: k3s_recorded_files

- name: Delete files that are no longer in k3s_files
  file: { path: '<%= k3s_files_dir %>/<%= item %>', state: absent }
  loop: <%= k3s_recorded_files.stdout_lines.filter(name => name !== '' && !Object.hasOwn(k3s_files, name)) %>

- name: Record the names in k3s_files
  copy: { content: "<%= Object.keys(k3s_files).join('\\n') %>", dest: <%= k3s_files_record %>, mode: '0600' }
  diff: false
  changed_when: false
  when: k3s_recorded_files.stdout !== Object.keys(k3s_files).join('\n')

- name: Remove the empty k3s_files directory
  command: { argv: [rmdir, <%= k3s_files_dir %>] }
  changed_when: false
  failed_when: false
  when: Object.keys(k3s_files).length === 0 && k3s_recorded_files.stdout !== ''
