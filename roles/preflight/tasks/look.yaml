- include_role: { name: firewall, tasks_from: flannel-conf }

- name: Plan what to check on the host
  k3s_preflight_targets: { network: <%= k3s_network %>, peers: <%= preflight_peers %> }
  register: preflight_targets

- name: Check ports, disk space, kernel modules and connections
  script: probe.sh <%= preflight_look_words.map(word => quote(word)).join(' ') %>
  changed_when: false
  check_mode: false
  register: preflight_look
