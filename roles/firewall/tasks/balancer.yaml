- name: Resolve the name of the load balancer
  command: { argv: [getent, ahosts, <%= firewall_balancer_name %>] }
  check_mode: false
  changed_when: false
  failed_when: false
  when: firewall_balancer_name !== ''
  register: firewall_resolved
