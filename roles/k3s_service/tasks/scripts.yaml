- name: Create the script directory
  file: { path: <%= k3s_scripts_dir %>, state: directory, mode: '0755' }

# Before node.sh, which runs it. The node.sh of an earlier version runs the host.sh that it came with.
- name: Write the script that removes k3s
  vars: { tsplay_changes: ["update tsplay's own scripts in <%= k3s_scripts_dir %>"] }
  assemble:
    src: <%= role_path %>/../k3s_reset/files/reset
    remote_src: false
    regexp: ^\d+-.*\.sh$
    dest: <%= k3s_scripts_dir %>/reset.sh
    mode: '0755'
    owner: root
    group: root
  diff: false

- name: Copy the scripts that stop k3s
  vars: { tsplay_changes: ["update tsplay's own scripts in <%= k3s_scripts_dir %>"] }
  copy: { src: <%= role_path %>/../<%= item %>, dest: <%= k3s_scripts_dir %>/<%= basename(item) %>, mode: '0755', owner: root, group: root }
  loop: [k3s_service/files/node.sh, k3s_power/files/containers.sh, k3s_cluster/files/pods.sh]
  diff: false

# The two wrappers never need updating, so existing scripts from the k3s installer or the user are left in place.
- name: Add k3s-killall.sh, the uninstall script, and the paths that they read
  copy: { content: <%= item.content %>, dest: <%= item.dest %>, mode: <%= item.mode %>, force: <%= item.force %> }
  loop:
    - dest: <%= k3s_scripts_dir %>/paths
      content: "<%= [k3s_data_dir, k3s_server_location, systemd_dir, k3s_bin_dir, ''].join('\\n') %>"
      mode: '0644'
      force: true
    - dest: <%= k3s_bin_dir %>/k3s-killall.sh
      content: "<%= k3s_scripts_wrapper %> killall \"$@\"\n"
      mode: '0755'
      force: false
    - dest: "<%= k3s_bin_dir %>/<%= kube_is_server ? 'k3s' : 'k3s-agent' %>-uninstall.sh"
      content: "<%= k3s_scripts_wrapper %> uninstall \"$@\"\n"
      mode: '0755'
      force: false
  loop_control: { label: <%= basename(item.dest) %> }
  diff: false
