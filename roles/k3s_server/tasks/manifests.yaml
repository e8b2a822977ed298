- name: Create the manifest directory
  file: { path: <%= k3s_data_dir %>/server/manifests, state: directory, mode: '0700' }

# k3s would delete every object that leaves a file. The role kube_addons decides about them instead.
- name: Compare the manifests with those on the server
  kube_manifest_file:
    src: <%= kubeCopySource(item, ansible_search_path, inventory_dir) %>
    path: <%= k3s_data_dir %>/server/manifests/<%= basename(item) %>
    kubectl: <%= k3s_kubectl %>
    timeout: <%= 60 * cluster_timeout_factor %>
  loop: <%= extra_manifests.filter(kubeIsManifest) %>
  register: k3s_manifest_files

- name: Copy the manifests
  copy: { src: "<%= kubeCopySource(item, ansible_search_path, inventory_dir) %>", dest: '<%= k3s_data_dir %>/server/manifests/<%= basename(item) %>', mode: '0600' }
  loop: <%= extra_manifests %>
