# Tries the ADDRESS/PORT pairs in preflight_reached, and in preflight_reached_endpoint one that must accept connections. status.yaml uses it.
- name: Connect to the ports of other nodes
  script: probe.sh / <%= preflight_connect_timeout %> '' <%= quote(preflight_reached.join(' ')) %> <%= quote(preflight_reached_endpoint) %> '' ''
  changed_when: false
  check_mode: false
  register: preflight_reach
