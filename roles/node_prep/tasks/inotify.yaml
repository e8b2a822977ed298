- name: Record the original limit of inotify instances
  vars: { tsplay_changes: [save the original limit of inotify instances] }
  script: remember.sh <%= quote(kube_paths.host_record) %> 'sysctl <%= node_prep_inotify.key %> <%= node_prep_found.inotify %>'

# The file is read first, so it cannot lower a limit that another file sets.
- name: Raise the limit of inotify instances at boot
  template: { src: lines.ejs, dest: /etc/sysctl.d/00-tsplay-inotify.conf, mode: '0644', owner: root, group: root }
  vars: { node_prep_lines: ['<%= node_prep_inotify.key %> = <%= node_prep_inotify.value %>'] }

- name: Raise the limit of inotify instances
  vars: { tsplay_changes: [raise the limit of inotify instances] }
  command: { argv: [sysctl, -q, -w, '<%= node_prep_inotify.key %>=<%= node_prep_inotify.value %>'] }
