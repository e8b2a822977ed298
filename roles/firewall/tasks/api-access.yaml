# Warns if a firewall blocks the API for the machine that receives the kubeconfig.
- name: Connect to the API from this machine
  wait_for: { host: <%= api_endpoint %>, port: <%= api_port %>, timeout: <%= 3 * cluster_timeout_factor %>, connect_timeout: <%= 3 * cluster_timeout_factor %> }
  delegate_to: localhost
  become: false
  changed_when: false
  failed_when: false
  register: firewall_api_access

- name: Detect the source address of this machine
  shell: echo "${SSH_CONNECTION%% *}"
  become: false
  check_mode: false
  changed_when: false
  when: firewall_api_access.msg !== undefined
  register: firewall_controller

- name: Warn that this machine cannot use the kubeconfig
  debug:
    msg: >-
      the API at <%= api_endpoint %>:<%= api_port %> does not answer this machine, so its kubeconfig does not work here.
      If the cluster's firewall is the reason, allow this machine: firewall_api_from: [<%= firewall_controller.stdout || 'ADDRESS' %>]
  when: firewall_api_access.msg !== undefined
