# The restored Services may have other node ports.
- include_tasks: web.yaml
  when: firewall_restricts_web && facts[kube_distribution].role !== null && !ansible_check_mode
