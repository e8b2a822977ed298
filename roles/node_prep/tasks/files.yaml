- name: Create the configuration directories
  file: { path: <%= item %>, state: directory, mode: '0755' }
  loop: <%= unique(node_prep_files.map(file => dirname(file.path))).filter(path => !['/etc/modules-load.d', '/etc/sysctl.d'].includes(path)) %>

- name: Write settings for the kernel, the service and NetworkManager
  template: { src: lines.ejs, dest: <%= item.path %>, mode: <%= item.mode %>, owner: root, group: root }
  loop: <%= node_prep_files %>
  loop_control: { label: <%= item.path %> }
  vars: { node_prep_lines: <%= item.lines %> }
  register: node_prep_written

- name: Delete outdated files
  file: { path: <%= item %>, state: absent }
  loop: <%= node_prep_obsolete_files %>
  register: node_prep_gone

- name: Record the original kernel settings
  script: remember.sh <%= quote(kube_paths.host_record) %> <%= node_prep_original_sysctls.map(line => quote(line)).join(' ') %>
  when: node_prep_original_sysctls.length > 0

- name: Apply kernel settings
  command:
    argv: [sysctl, -q, -w, "<%= item %>=<%= node_prep_wanted[item] %>"]
  loop: <%= node_prep_outdated_sysctls %>

- name: Reload NetworkManager
  service: { name: NetworkManager, state: reloaded }
  when: node_prep_units.includes('NetworkManager') && node_prep_written.results.some(file => file.changed && file.item.path.includes('/NetworkManager/'))
