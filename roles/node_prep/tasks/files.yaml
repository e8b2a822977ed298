- name: Create the configuration directories
  file: { path: <%= item %>, state: directory, mode: '0755' }
  loop: <%= node_prep_files.directories %>

- name: Write settings for the kernel, the service and NetworkManager
  template: { src: lines.ejs, dest: <%= item.path %>, mode: <%= item.mode %>, owner: root, group: root }
  loop: <%= node_prep_files.wanted %>
  loop_control: { label: <%= item.path %> }
  vars: { node_prep_lines: <%= item.lines %> }
  register: node_prep_written

- name: Delete outdated files
  file: { path: <%= item %>, state: absent }
  loop: <%= node_prep_files.obsolete %>
  register: node_prep_gone

- name: Request a restart for the drop-ins
  kube_restart_reason: { names: "<%= kubeChangedPaths(node_prep_written, node_prep_gone).filter(kubeIsDropIn) %>" }
  when: node_prep_written.changed || node_prep_gone.changed

- include_tasks: sysctls.yaml
  when: node_prep_found.outdated_sysctls.length > 0 || node_prep_raises_inotify

- name: Reload NetworkManager
  service: { name: NetworkManager, state: reloaded }
  when: node_prep_found.has_network_manager && node_prep_written.results.some(file => file.changed && file.item.path.includes('/NetworkManager/'))
