# containerd reads these files on every pull, so it needs no restart.
- name: Check that no unmanaged registry file would be overwritten
  assert:
    code: host-file
    that: kubeadm_unmanaged_files.length === 0
    fail_msg: tsplay has not written <%= kubeadm_unmanaged_files.join(', ') %>
    setting: registries_config_yaml
    remedies:
      - Move the settings to registries_config_yaml, and delete the file
    quiet: true
  vars:
    kubeadm_unmanaged_files: <%= kubeadm_registry_files.map(file => file.dest).filter(path => kubeadm_runtime_files.stdout_lines.includes(path + ' 0')) %>

- name: Create the registry directories
  file: { path: <%= item %>, state: directory, mode: '0755' }
  loop: <%= ['/etc/kubernetes/tsplay/registries.d', ...kubeadm_registry_files.map(file => dirname(file.dest))] %>

- name: Copy the registry certificates
  copy: { src: "<%= kubeCopySource(item, ansible_search_path, inventory_dir) %>", dest: '/etc/kubernetes/tsplay/registries.d/<%= basename(item) %>', mode: '0600' }
  loop: <%= vars.registry_files ?? [] %>
  diff: false

- name: Write the registry mirror configuration
  copy: { content: <%= item.content %>, dest: <%= item.dest %>, mode: '0644' }
  loop: <%= kubeadm_registry_files %>
  loop_control: { label: <%= item.dest %> }

- name: Delete outdated registry files
  file: { path: <%= item %>, state: absent }
  loop: <%= kubeadm_written_files.filter(path => !kubeadm_registry_files.some(file => file.dest === path)) %>
  vars:
    kubeadm_written_files: <%= kubeadm_runtime_files.stdout_lines.filter(line => line.endsWith('/hosts.toml 1')).map(line => line.slice(0, -2)) %>
