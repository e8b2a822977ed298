- name: Record the original settings of the runtime
  vars: { tsplay_changes: [save the original settings of the runtime] }
  script: >-
    <%= quote(role_path + '/../node_prep/files/remember.sh') %> <%= quote(kube_paths.host_record) %>
    <%= quote(['file', cgroup_file, sha256(cgroup_text)].join(' ')) %>
