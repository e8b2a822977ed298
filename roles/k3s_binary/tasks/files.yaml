# Runs before any change. The files are large, so they are verified only if they or their copies changed since the last run.
- name: List the release files
  k3s_release_files: { root: <%= k3s_folder %>, release: <%= k3s_release_asked %>, arch: <%= k3s_arch %> }
  register: k3s_files_of_release

- name: Check whether the release files changed since the last copy
  inspect: { src: copies.sh, argv: "<%= ['compare', ...k3s_copies_words] %>" }
  register: k3s_copies

- name: Verify the release files
  k3s_release_files: { root: <%= k3s_folder %>, release: <%= k3s_release_asked %>, arch: <%= k3s_arch %>, verify: true }
  when: k3s_copies.stdout !== 'same'
