# Runs before any change. The files are large, so they are verified only if they or their copies changed since the last run.
- name: List the files of the release
  k3s_release_files: { root: <%= k3s_folder %>, release: <%= k3s_release_asked %>, arch: <%= k3s_arch %> }
  register: k3s_files_of_release

- name: Compare the files with the record of their last copy
  inspect: { src: copies.sh, argv: "<%= ['compare', ...k3s_copies_words] %>" }
  register: k3s_copies

- name: Check the files of the release
  k3s_release_files: { root: <%= k3s_folder %>, release: <%= k3s_release_asked %>, arch: <%= k3s_arch %>, verify: true }
  when: k3s_copies.stdout !== 'same'
