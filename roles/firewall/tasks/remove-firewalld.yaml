- name: Delete the firewalld policies and the zone
  file: { path: '/etc/firewalld/<%= item %>', state: absent }
  loop: <%= ['policies/tsplay-k3s', 'policies/tsplay-k3s-fwd', 'zones/tsplay-pods'].flatMap(name => [name + '.xml', name + '.xml.old']) %>
  register: firewall_deleted

- name: Reload firewalld
  vars: { tsplay_changes: [reload firewalld] }
  command: firewall-cmd --reload
  when: firewall_deleted.changed && facts.firewall.firewalld === 'active'
