# Runs before the reset of a host that will join again. It then must enforce all lists, also those that it has not had yet.
- when: firewall_restricts && firewall_may_restrict
  block:
    - include_role: { name: kube_cluster, tasks_from: steps/ports }

    - include_tasks: table/requirements.yaml
      when: firewall_required.length > 0

    # Only an installation shows that the package can be had.
    - include_tasks: table/install-nft.yaml
      when: firewall_required.length > 0
