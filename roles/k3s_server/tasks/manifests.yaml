- name: Create the manifest directory
  file: { path: <%= k3s_data_dir %>/server/manifests, state: directory, mode: '0700' }

- name: Copy the manifests
  copy: { src: "<%= kubeCopySource(item, ansible_search_path, inventory_dir) %>", dest: '<%= k3s_data_dir %>/server/manifests/<%= basename(item) %>', mode: '0600' }
  loop: <%= extra_manifests %>
