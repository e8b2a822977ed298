# keepalived releases the address when it stops.
- name: Stop keepalived and HAProxy
  service: { name: <%= item.name %>, state: stopped, enabled: false }
  loop: <%= api_vip_services.toReversed() %>
  loop_control: { label: <%= item.name %> }

# The file that facts.api_vip checks is deleted last.
- name: Delete the systemd units and configuration files
  file: { path: <%= item %>, state: absent }
  loop: <%= api_vip_services.toReversed().flatMap(service => [`/etc/systemd/system/${service.name}.service`, service.config]) %>
  register: api_vip_deleted

- name: Reload systemd
  systemd: { daemon_reload: true }
  when: api_vip_deleted.changed
