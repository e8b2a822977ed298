- name: Delete the firewalld policies
  file: { path: '/etc/firewalld/policies/<%= item %>', state: absent }
  loop: [tsplay-k3s.xml, tsplay-k3s.xml.old, tsplay-k3s-fwd.xml, tsplay-k3s-fwd.xml.old]
  register: firewall_deleted

- name: Reload firewalld
  command: firewall-cmd --reload
  when: firewall_deleted.changed && facts.firewall.firewalld === 'active'
