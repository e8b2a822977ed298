- name: Create the script directory
  file: { path: <%= k3s_scripts_dir %>, state: directory, mode: '0755' }

- name: Copy the scripts that stop and remove k3s
  copy: { src: <%= role_path %>/../<%= item %>, dest: <%= k3s_scripts_dir %>/<%= basename(item) %>, mode: '0755', owner: root, group: root }
  loop: [k3s_scripts/files/node.sh, k3s_reset/files/host.sh, k3s_power/files/containers.sh, k3s_cluster/files/pods.sh]
  diff: false

- name: Write the paths of this installation
  copy:
    content: "<%= [k3s_data_dir, k3s_server_location, systemd_dir, k3s_bin_dir, ''].join('\\n') %>"
    dest: <%= k3s_scripts_dir %>/paths
    mode: '0644'
  diff: false

# These wrappers never need updating, so existing scripts from the k3s installer or the user are left in place.
- name: Add k3s-killall.sh and the uninstall script
  copy:
    content: "#!/bin/sh\n# Written by tsplay.\nexec sh <%= k3s_scripts_dir %>/node.sh <%= item.action %> \"$@\"\n"
    dest: <%= k3s_bin_dir %>/<%= item.name %>
    mode: '0755'
    force: false
  loop:
    - { name: k3s-killall.sh, action: killall }
    - { name: "<%= kube_is_server ? 'k3s' : 'k3s-agent' %>-uninstall.sh", action: uninstall }
  loop_control: { label: <%= item.name %> }
  diff: false
