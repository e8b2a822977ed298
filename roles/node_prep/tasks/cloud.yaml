# nm-cloud-setup deletes pod routes. See https://docs.k3s.io/installation/requirements
- name: Record that nm-cloud-setup was enabled
  vars: { tsplay_changes: [save the original state of nm-cloud-setup] }
  script: remember.sh <%= quote(kube_paths.host_record) %> <%= node_prep_found.cloud_units.map(unit => quote('unit ' + unit)).join(' ') %>

- name: Disable nm-cloud-setup
  systemd: { name: <%= item %>, state: stopped, enabled: false }
  loop: <%= node_prep_found.cloud_units %>
  register: node_prep_cloud

- import_tasks: reboot.yaml
  when: node_prep_cloud.changed
