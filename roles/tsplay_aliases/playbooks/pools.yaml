- part: Puts the hosts that cluster_pool_sizes does not need into the group kube_spare.

- name: Find the spare hosts
  # Fail here if the server group is missing. Later plays cannot detect that early, because this play might add groups.
  hosts: "<%= kube_declared_sizes.length > 0 || !groups[server_group] ? kube_hosts : [] %>"
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kube_distribution]
  tasks:
    - include_role: { name: kube_remove, tasks_from: find-spare }
