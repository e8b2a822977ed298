# Runs entirely on the controller, so it can be used before connecting to any host.
- name: Find the release in airgap_dir
  k3s_release_files:
    root: <%= k3s_airgap_root %>
    release: <%= k3s_release_asked %>
