# The first part of other playbooks. With k3s_pool_sizes, it puts the hosts that their pools do not need into the group kube_spare.
# yaml-language-server: $schema=.schemas/playbook.schema.json
- name: Find the spare hosts
  # A missing group of servers is an error here. For later plays, this one might still create it.
  hosts: "<%= kube_declared_sizes.length > 0 || !groups[server_group] ? kube_hosts : [] %>"
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kube_distribution]
  tasks:
    - include_role: { name: kube_remove, tasks_from: find-spare }
