# Checks the request before any host is contacted, and so reads no variable of a host.
- name: Check the pool and its size
  kube_membership: "<%= { ...kube_membership_request, hosts: kube_nodes.map(name => ({ name, server: kube_servers.includes(name), agent: true, addresses: [] })) } %>"
  run_once: true
