# nm-cloud-setup deletes pod routes. See https://docs.k3s.io/installation/requirements
- name: Record that nm-cloud-setup was enabled
  script: >-
    remember.sh <%= quote(kube_paths.host_record) %>
    <%= node_prep_units.filter(unit => unit.startsWith('nm-cloud-setup')).map(unit => quote('unit ' + unit)).join(' ') %>

- name: Disable nm-cloud-setup
  systemd: { name: <%= item %>, state: stopped, enabled: false }
  loop: <%= node_prep_units.filter(unit => unit.startsWith('nm-cloud-setup')) %>
  register: node_prep_cloud
