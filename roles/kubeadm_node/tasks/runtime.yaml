# Configures the runtime of a new host. That of an existing node restarts later, in its turn.
- name: Look up the kubeadm pause image
  command:
    argv: ['<%= kubeadm_paths.bin %>/kubeadm', config, images, list, '--kubernetes-version=<%= kubeadm_release %>', '--image-repository=<%= kubeadm_image_repository %>']
  changed_when: false
  when: kubeadm_is_upgrade && !ansible_check_mode
  register: kubeadm_listed_images

- name: Find the proxy and registry files
  inspect:
    script: ls /etc/kubernetes/tsplay/runtime.env /etc/containerd/certs.d/*/hosts.toml 2>/dev/null | while read -r file; do echo "$file $(grep -cx '# Written by tsplay.' "$file")"; done
  register: kubeadm_runtime_files

- include_tasks: proxy.yaml
  when:
    - container_runtime !== 'docker'
    - kubeadm_runtime_environment !== '' || kubeadm_runtime_files.stdout.includes('/runtime.env ')

- include_tasks: registries.yaml
  when: kubeadm_registry_files.length > 0 || kubeadm_runtime_files.stdout_lines.some(line => line.endsWith('/hosts.toml 1'))

- include_role: { name: cgroup_driver }
  when: "!kubeadm_state.joined"

- name: Plan the restart of the runtime
  when: kubeadm_state.joined !== undefined && container_runtime !== 'docker'
  block:
    - include_role: { name: cgroup_driver, tasks_from: due }

    # A change of the cgroup driver is applied later, when the kubelet restarts.
    - name: Decide whether the runtime restarts
      set_fact: { kubeadm_restarts_runtime: "<%= !kubeadm_changes_driver && kubeRuntimeNeeds(hostvars[inventory_hostname]) !== null %>" }

    # Only the new kubeadm knows its pause image, and check mode does not install it.
    - name: Decide whether the runtime may restart for the pause image
      set_fact: { kubeadm_may_change_pause: "<%= ansible_check_mode && kubeadm_is_upgrade && !kubeadm_changes_driver && !vars.cluster_pause_image %>" }
