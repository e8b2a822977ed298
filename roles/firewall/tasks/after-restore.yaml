# The restored Services may have other node ports.
- when: firewall_listed.includes('web') && facts[kube_distribution].role !== null && !ansible_check_mode
  block:
    - include_tasks: restrict.yaml
      vars: { firewall_awaits_api: true, firewall_closes_more: false }

    - name: Check that the ports of the ingress are known
      fail:
        code: firewall
        msg: the cluster is restored, but its Services cannot be read, so the node ports of the ingress may be open
        remedies: [{ text: Restrict them, command: apply }]
      when: firewall_subjects.includes('web') && firewall_services.services === undefined
