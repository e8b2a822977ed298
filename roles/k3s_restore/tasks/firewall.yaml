- name: Admit the new servers
  import_role: { name: firewall }
  vars: { firewall_seen: <%= Object.keys(kube_state.hosts) %>, firewall_closes_more: false }
