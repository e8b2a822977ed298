# Adds the settings without which the new release does not start. k3s_service deletes the file when it writes config.yaml.
- name: Create the directory of the drop-ins
  file: { path: <%= k3s_config_dir %>/config.yaml.d, state: directory }

- name: Write the settings that the new release needs
  copy:
    content: "<%= '# Written by tsplay during an upgrade.\\n' + toYaml({ 'kubelet-arg+': k3s_needed_kubelet_args }) + '\\n' %>"
    dest: <%= k3s_config_dir %>/config.yaml.d/zz-tsplay-upgrade.yaml
    mode: '0600'

- name: Plan the settings
  kube_plan_step: { settings: [{ name: kubelet-arg+, before: null, after: "<%= k3s_needed_kubelet_args.join(', ') %>" }] }
  when: ansible_check_mode
