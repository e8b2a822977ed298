# sudo drops the variable that describes the SSH connection.
- name: Read the address of the SSH connection, and resolve the names of the servers
  inspect: { src: look.sh, argv: "<%= [String(3 * cluster_timeout_factor), ...kube_address_names] %>" }
  become: false
  when:
    - kube_own_facts !== null
    - "!kube_installed.role || kube_address_names.length > 0"
  register: kube_address_probe

- name: Choose the addresses of the nodes
  set_fact: { kube_found_addresses: "<%= kubeChooseAddresses(kube_address_nodes, kube_nodes.length, hostvars) %>" }
  run_once: true

- name: Give the addresses to the servers outside this run
  set_fact: { kube_found_addresses: <%= kube_found_addresses %> }
  delegate_to: <%= item %>
  delegate_facts: true
  loop: <%= kube_unread_servers %>
  run_once: true

- name: Show the addresses of the new nodes
  set_summary: { title: Node addresses, lines: <%= kube_address_lines %> }
  vars: { kube_address_lines: <%= kubeAddressLines(kube_found_addresses) %> }
  when: vars.kube_configures !== false && kube_address_lines.length > 0
