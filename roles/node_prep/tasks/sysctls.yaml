- name: Record the original kernel settings
  vars: { tsplay_changes: [save the original kernel settings] }
  script: remember.sh <%= [kube_paths.host_record, ...node_prep_found.original_sysctls].map(quote).join(' ') %>
  when: node_prep_found.original_sysctls.length > 0

- name: Apply kernel settings
  vars: { tsplay_changes: [change the running kernel settings] }
  command: { argv: [sysctl, -q, -w, "<%= item %>=<%= node_prep_wanted[item] %>"] }
  loop: <%= node_prep_found.outdated_sysctls %>
  loop_control: { label: '<%= item %>=<%= node_prep_wanted[item] %>' }

- include_tasks: inotify.yaml
  when: node_prep_raises_inotify
