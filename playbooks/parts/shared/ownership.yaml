# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Reads the hosts, and stops the run if one of them belongs to another cluster.

# kube_reads: all or servers            the hosts to read; default all
# kube_refuses: all, servers or none    the hosts that must be empty or belong to this cluster; default all
# kube_configures: false                roles use the settings of installed nodes, not those of the inventory
- name: Detect which cluster each host belongs to
  hosts: "<%= vars.kube_reads === 'servers' ? server_group : kube_hosts %>"
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kube_ownership]
  tasks:
    - import_role: { name: kube_ownership, tasks_from: require }
      when: "{ all: true, servers: kube_is_server, none: false }[vars.kube_refuses ?? 'all']"

    - import_role: { name: kube_ownership, tasks_from: report }
      when: vars.kube_refuses === 'none'
