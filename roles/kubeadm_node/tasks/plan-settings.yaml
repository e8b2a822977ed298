- name: Compare the settings with the inventory
  kubeadm_setting_changes: { files: "<%= [...kubeadm_config_files, ...kubeadmKubeletFiles({ kubeadm_settings })] %>" }
  register: kubeadm_settings_diff

- name: Plan the settings
  kube_plan_step: { settings: <%= kubeadm_settings_diff.settings %> }
