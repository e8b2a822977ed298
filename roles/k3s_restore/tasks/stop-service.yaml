# Until the data changes, only this tells `status` why k3s is stopped. The next start by tsplay records `ready` again.
- name: Record that a restore stops k3s
  command: { argv: [sed, -i, s/^ready$/restore/, '<%= k3s_config_dir %>/.tsplay-loaded'], removes: '<%= k3s_config_dir %>/.tsplay-loaded' }
  changed_when: false
  when: "!ansible_check_mode"

- include_role: { name: k3s_power, tasks_from: stopped.yaml }
