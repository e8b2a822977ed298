- name: Check whether an interrupted run has left an installation
  stat: { path: <%= kube_paths.config %> }
  ignore_unreachable: true
  when: kube_scale.idle.includes(inventory_hostname)
  register: kube_idle_files
