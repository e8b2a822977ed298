# Query the servers excluded by --limit too, so that they are not mistaken for being down.
- name: Read the nodes from the servers outside this run
  inspect: { script: 'exec "$1" kubectl get nodes -o json "--request-timeout=$2s"', argv: ['<%= hostvars[item].k3s_binary_path %>', '<%= String(k3s_health_timeout) %>'] }
  delegate_to: <%= item %>
  loop: <%= k3s_api_servers.filter(host => hostvars[host].k3s_health_nodes === undefined) %>
  run_once: true
  ignore_unreachable: true
  failed_when: false
  register: k3s_health_outside
