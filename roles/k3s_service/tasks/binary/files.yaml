# Runs before any change. The files are large, so they are verified only if they or their copies changed since the last run.
- name: List the release files
  k3s_release_files: { root: <%= k3s_airgap_root %>, release: <%= k3s_release_asked %>, arch: <%= k3s_arch %> }
  register: k3s_airgap_files

- name: Check whether the release files changed since the last copy
  inspect: { src: copies.sh, argv: "<%= ['compare', ...k3s_copies_args] %>" }
  register: k3s_copy_status

- name: Verify the release files
  k3s_release_files: { root: <%= k3s_airgap_root %>, release: <%= k3s_release_asked %>, arch: <%= k3s_arch %>, verify: true }
  when: k3s_copy_status.stdout !== 'same'
