- include_tasks: location.yaml
  when: k3s_server_location !== '/var/lib/rancher/k3s'

- name: Create the binary directory
  file: { path: <%= k3s_bin_dir %>, state: directory }
  when: facts.k3s.installed === null

- include_tasks: folder.yaml
  when: airgap_dir !== null

# Skip the download if the host has the release.
- include_tasks: download.yaml
  when: airgap_dir === null && (k3s_release === null || facts.k3s.installed !== k3s_release)

# If another release is already installed, k3s_service switches to the new one when it restarts the node.
- name: Activate the release
  file: { path: <%= k3s_binary_path %>, src: <%= k3s_release_path %>, state: hard, force: true }
  when: facts.k3s.installed === null && k3s_release_path !== k3s_binary_path

- name: Find which of kubectl, crictl and ctr are missing
  inspect: { src: missing-tools.sh, argv: [<%= k3s_bin_dir %>] }
  register: k3s_missing_tools

- name: Link the missing tools
  file: { path: '<%= k3s_bin_dir %>/<%= item %>', src: k3s, state: link }
  loop: <%= k3s_missing_tools.stdout_lines %>

- name: Record that k3s is installed
  set_fact: { k3s_at_hand: true }
