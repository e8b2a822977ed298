- name: Download the binaries
  get_url:
    url: <%= kubeadm_download %>
    # Check mode has not installed curl on a bare host.
    checksum: "<%= ansible_check_mode && facts.kubeadm.missing.includes('curl') ? omit : `sha256:${kubeadm_download}.sha256` %>"
    dest: <%= kubeadm_release_dir %>/<%= item %>
    mode: '0755'
    timeout: <%= 30 * cluster_timeout_factor %>
  environment: <%= kubeadm_download_environment %>
  vars: { kubeadm_download: '<%= kubeadmProgramUrl(kubeadm_mirror, kubeadm_release, facts.arch, item) %>' }
  loop: <%= kubeadm_missing_programs %>
  when: kubeadm_airgap_dir === null

- name: Copy the binaries
  copy:
    src: <%= item.src %>
    dest: <%= kubeadm_release_dir %>/<%= item.name %>
    mode: '0755'
    validate: sh -c 'echo "<%= item.sha256 %>  $0" | sha256sum --check --status || { echo "its checksum is not that in <%= item.name %>.sha256" >&2; exit 1; }' %s
  loop: <%= kubeadm_airgap_files.programs.filter(program => kubeadm_missing_programs.includes(program.name)) %>
  loop_control: { label: <%= item.name %> }

- name: Write the kubelet unit
  copy: { src: kubelet.service, dest: /etc/systemd/system/kubelet.service, mode: '0644', backup: <%= !kubeadm_state.joined %> }
  when: "!kubeadm_state.adopted"

- name: Create the symlink directory
  file: { path: <%= kubeadm_bin_dir %>, state: directory }
