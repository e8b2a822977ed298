# keepalived gives the address up when it stops.
- name: Stop keepalived and HAProxy
  service: { name: <%= item.name %>, state: stopped, enabled: false }
  loop: <%= api_vip_services.toReversed() %>
  loop_control: { label: <%= item.name %> }

# facts.api_vip looks for the last of these files.
- name: Delete their units and settings
  file: { path: <%= item %>, state: absent }
  loop: <%= api_vip_services.toReversed().flatMap(service => [`/etc/systemd/system/${service.name}.service`, service.config]) %>
  register: api_vip_deleted

- name: Reload systemd
  systemd: { daemon_reload: true }
  when: api_vip_deleted.changed
