# The addons may have given the ingress new node ports. After a start, the distribution may still be installing its own.
- include_tasks: restrict.yaml
  vars:
    firewall_awaits_ingress: <%= kubeHasSteps(kube_plan) && ansible_play_hosts.some(host => hostvars[host].kube_host_ports.ports.includes('80/tcp')) %>
  when: firewall_listed.includes('web') && !ansible_check_mode
