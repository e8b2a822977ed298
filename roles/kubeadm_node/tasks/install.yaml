# These tasks do not affect a running node. Its kubelet is switched later, by install/activate.yaml.
- name: Record the role of the host
  kubeadm_step: { after: { role: <%= kubeadm_wanted.role %> }, installation: <%= kubeadm_installation %> }
  when: facts.kubeadm.role !== kubeadm_wanted.role

- name: Create the binary directories
  file: { path: <%= item %>, state: directory, mode: '0755' }
  loop: [<%= kubeadm_release_dir %>, /opt/cni/bin]

- include_tasks: install/binaries.yaml
  when: kubeadm_install === 'binaries' && !kubeadm_keeps_programs

- include_tasks: install/repository.yaml
  when: kubeadm_install === 'packages' && !kubeadm_keeps_programs

- include_tasks: install/activate.yaml
  vars:
    kubeadm_activated: "<%= kubeadm_state.joined && facts.kubeadm.installed !== kubeadm_release ? ['kubeadm'] : ['kubeadm', ...kubeadm_node_programs] %>"
  when: "!kubeadm_keeps_programs"

- name: Look for the CNI plugins
  stat: { path: /opt/cni/bin/portmap, get_checksum: false }
  register: kubeadm_plugins

- name: Link the CNI plugins of the system
  vars: { tsplay_changes: [link the CNI plugins of the system] }
  script: link-plugins.sh
  when: "!kubeadm_plugins.stat.exists && !kubeadm_state.adopted"

- name: Import the images
  kubeadm_images: { runtime: <%= container_runtime %>, directory: <%= kubeadm_release_dir %>, images: <%= kubeadm_missing_images %> }
  when: kubeadm_missing_images.length > 0
