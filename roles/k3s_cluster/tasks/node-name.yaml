# A host name may change during a reboot, so k3s_reboots keeps the name in any case.
- name: Keep the name of the node
  lineinfile:
    path: <%= facts.k3s.config_file %>.d/00-tsplay-registration.yaml
    regexp: '^node-name:'
    line: "node-name: <%= toJson(facts.k3s.node) %>"
    create: true
    mode: '0600'
  when:
    - typeof facts.k3s.node === 'string' && k3sFollowsHostname(facts.k3s.settings)
    - facts.k3s.node !== facts.hostname.toLowerCase() || vars.k3s_reboots === true
