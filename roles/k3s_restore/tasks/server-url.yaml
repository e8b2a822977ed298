- name: Point the node at a restored server
  replace: { path: <%= item %>, regexp: "<%= k3sUrlPattern(facts.k3s.server) %>", replace: <%= k3s_restored_url %> }
  loop: "<%= k3s_joins_lost_server ? facts.k3s.sources : [] %>"
  diff: false
  register: k3s_moved_url

- name: Reload the changed unit
  systemd: { daemon_reload: true }
  when: k3s_moved_url.changed && facts.init === 'systemd'
