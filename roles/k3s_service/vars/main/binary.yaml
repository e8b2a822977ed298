# The names of the release files for this host's architecture.
k3s_arch: <%= facts.arch %>
k3s_binary_name: >-
  <%= { amd64: 'k3s', arm64: 'k3s-arm64', arm: 'k3s-armhf', s390x: 'k3s-s390x' }[k3s_arch] %>
k3s_checksums: sha256sum-<%= k3s_arch %>.txt
k3s_release_url: >-
  <%= k3sReleaseUrl({ k3s_release, k3s_mirror: vars.k3s_mirror }) %>
k3s_airgap_root: <%= kubeInventoryPath(airgap_dir ?? '.', playbook_dir, vars.inventory_dir) %>
# The release to look for in airgap_dir. With null, the only release there is used.
k3s_release_asked: <%= k3s_release %>
k3s_images: <%= vars.k3s_airgap_files?.images ?? [] %>
k3s_image_archive: <%= k3s_images.find(path => basename(path).startsWith('k3s-airgap-images')) ?? null %>
# The arguments of copies.sh.
k3s_copies_args: >-
  <%= [k3s_data_dir + '/agent/.tsplay-copies', vars.k3s_airgap_files.stamp, ...k3s_release_copies.map(file => file.dest)] %>

# Validates that the binary runs on the host and is the requested release, before it is moved into place. k3s prints its own
# file name first (`.tsplay.12ab version v1.34.2+k3s1 (…)`), so the first word is ignored.
k3s_validate_command: >-
  sh -c '%s --version | { read -r name word version rest;
  [ "$word" = version ] && [ "$version" = <%= k3s_release ?? '"$version"' %> ] ||
  { echo "not k3s <%= k3s_release ?? '' %>: its --version prints: $name $word $version" >&2; exit 1; }; }'
# The release files and their destinations on the host.
k3s_release_copies: >-
  <%= k3sReleaseCopies({ k3s_airgap_files: vars.k3s_airgap_files, k3s_release_path, k3s_validate_command, k3s_images, k3s_data_dir, k3s_bin_dir }) %>

k3s_has_selinux: <%= facts.selinux !== 'disabled' %>
k3s_unpacks_now: <%= vars.k3s_starts_next === true && facts.k3s.role === null %>
