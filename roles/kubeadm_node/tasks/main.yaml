# Only kubeadm reads these files, so writing them does not affect a running node.
- name: Validate the configuration
  command:
    argv: [sh, -c, 'file=$(mktemp) && cat >"$file" && "$0" config validate --config "$file"; code=$?; rm -f "$file"; exit "$code"', '<%= kubeadm_paths.bin %>/kubeadm']
    stdin: <%= kubeadmAllDocuments({ kubeadm_settings }) %>
    expand_argument_vars: false
  changed_when: false
  when:
    - "!ansible_check_mode"
    - kubeadm_state.kubelet !== kubeadm_wanted.kubelet || (kube_is_server && kubeadm_state.cluster !== kubeadm_wanted.cluster)

- include_tasks: plan-settings.yaml
  when: ansible_check_mode && facts.kubeadm.state.joined !== undefined

# On a server of 0.7.0 or earlier, only the files that are replaced next tell these inputs.
- name: Record the inputs of the addons
  kubeadm_step: { after: <%= vars.kubeadm_addon_inputs.applied %>, installation: <%= kubeadm_installation %> }
  changed_when: false
  when:
    - "!ansible_check_mode && vars.kubeadm_addon_inputs !== undefined"
    - facts.kubeadm.state.cluster !== undefined && facts.kubeadm.state.dns_addon === undefined

- name: Create the configuration directories
  file: { path: <%= item %>, state: directory, mode: '0700' }
  loop: [/etc/kubernetes/tsplay/patches, /etc/kubernetes/tsplay/kubelet]

- import_tasks: write.yaml
  vars: { kubeadm_files_to_write: <%= kubeadm_config_files %>, kubeadm_prune_dir: /etc/kubernetes/tsplay/patches }

# tsplay does not manage the runtime of an adopted node.
- include_tasks: runtime.yaml
  when: "!kubeadm_state.adopted"
