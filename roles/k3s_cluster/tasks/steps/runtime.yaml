- include_role: { name: k3s_cluster, tasks_from: check-runtime }

- name: Check that the runtime can be installed
  assert:
    code: unfit-host
    that: k3s_runtime_check.problems.length === 0
    fail_msg: <%= k3s_runtime_check.problems.join('; ') %>
    setting: container_runtime

- name: Check the keys of registries_config_yaml
  assert:
    code: wrong-setting
    that: container_runtime_registry_keys.length === 0
    fail_msg: "k3s would ignore <%= container_runtime_registry_keys.join(', ') %> in registries_config_yaml: valid keys are mirrors and configs"
    setting: registries_config_yaml

- include_role: { name: k3s_cluster, tasks_from: adopt/keep }
  when: k3s_is_adopted && vars.k3s_former_files === undefined

- name: Find files that this role has written
  inspect:
    script: grep -lF -e "$@" 2>/dev/null || true
    argv: "<%= [container_runtime_header, '--', ...container_runtime_managed_paths] %>"
  when: facts.k3s.role !== null
  register: container_runtime_found

- include_role: { name: k3s_cluster, tasks_from: save }
  vars: { k3s_next_files: <%= container_runtime_files %>, k3s_deletes_files: <%= container_runtime_obsolete_files.length > 0 %> }
  when: facts.k3s.role !== null && container_runtime_files.length + container_runtime_obsolete_files.length > 0 && !ansible_check_mode

- name: Create the configuration directories
  file: { path: <%= item.path %>, state: directory, mode: <%= item.mode %> }
  loop: <%= k3sRuntimeFolders({ container_runtime_files, registry_files, k3s_config_dir }) %>
  loop_control: { label: <%= item.path %> }

- name: Copy the registry certificates
  copy: { src: "<%= kubeCopySource(item, ansible_search_path, inventory_dir) %>", dest: '<%= k3s_config_dir %>/registries.d/<%= basename(item) %>', mode: '0600', owner: root, group: root }
  loop: <%= registry_files %>
  register: k3s_registry_certificates

# Registries may hold passwords.
- name: Write registries.yaml, the runtime settings and the containerd template
  copy: { content: <%= item.content %>, dest: <%= item.dest %>, mode: '0600', owner: root, group: root, backup: <%= facts.k3s.role === null %> }
  loop: <%= container_runtime_files %>
  loop_control: { label: <%= item.dest %> }
  no_log: true
  register: k3s_runtime_files

- name: Delete outdated files
  file: { path: <%= item %>, state: absent }
  loop: <%= container_runtime_obsolete_files %>
  register: k3s_runtime_gone

- name: Request a restart for the runtime's files
  kube_restart_reason: { names: "<%= kubeChangedPaths(k3s_registry_certificates, k3s_runtime_files, k3s_runtime_gone) %>" }
  when: k3s_registry_certificates.changed || k3s_runtime_files.changed || k3s_runtime_gone.changed
