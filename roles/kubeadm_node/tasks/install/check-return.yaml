# Runs before the reset of a host that will join again. The reset deletes its programs.
- name: Check that the host can download the release
  get_url: { url: <%= kubeadm_download %>, checksum: 'sha256:<%= kubeadm_download %>.sha256', dest: /kubeadm, timeout: <%= 30 * cluster_timeout_factor %> }
  environment: <%= kubeadm_download_environment %>
  vars: { kubeadm_download: "<%= kubeadmProgramUrl(kubeadm_mirror, kubeadm_release, facts.arch, 'kubeadm') %>" }
  check_mode: true
  changed_when: false
  when: kubeadm_install === 'binaries' && kubeadm_airgap_dir === null && !facts.kubeadm.missing.includes('curl')

# Listing the files fails if one is missing.
- name: Check that airgap_dir has the files for this host
  assert: { code: release-files, that: kubeadm_airgap_files !== null, quiet: true }
