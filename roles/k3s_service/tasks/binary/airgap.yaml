# Fills airgap_dir. It contacts no host.
- include_role: { name: k3s_cluster, tasks_from: channel }
  when: k3s_version === null

- name: Read the checksums of the release
  uri: { url: '<%= k3s_release_url %>/<%= k3s_checksums %>', return_content: true, timeout: <%= 30 * cluster_timeout_factor %> }
  vars: { k3s_arch: <%= item %> }
  loop: <%= kube_architectures %>
  delegate_to: localhost
  become: false
  check_mode: false
  register: k3s_checksum_lists

- include_role: { name: kube_cluster, tasks_from: download }
  vars: { kube_downloads: "<%= k3sDownloads(k3s_release_url, k3s_airgap_root, k3s_release, k3s_checksum_lists.results) %>" }
