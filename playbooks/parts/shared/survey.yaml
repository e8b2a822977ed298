# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Reads the hosts and the API, and stops the run if a host belongs to another cluster.
  tsplay_version: 0.10.0-dev
  checks: [kubeInventoryFindings]

# kube_reads: all or servers            the hosts to read; default all
# kube_refuses: all, servers or none    the hosts that must be empty or belong to this cluster; default all
# kube_configures: false                roles use the settings of installed nodes, not those of the inventory
- name: Survey the cluster
  hosts: "<%= vars.kube_reads === 'servers' ? server_group : kube_hosts %>"
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars:
    kube_refused: "<%= vars.kube_refuses ?? 'all' %>"
  tasks:
    - import_role: { name: kube_cluster, tasks_from: survey }

    - name: Keep earlier backups and kubeconfigs out of git
      kube_ignore_earlier_keys: {}
      run_once: true

    - include_role: { name: kube_plan, tasks_from: members/spare }
      when:
        - vars.kube_reads !== 'servers' && kube_refused !== 'servers'
        - kube_declared_sizes.length > 0 || kubeMayHaveSpares(kube_distribution, kube_servers, kube_agents, hostvars)

    - import_role: { name: kube_cluster, tasks_from: ownership/require }
      when: "kube_is_server ? kube_refused !== 'none' : kube_refused === 'all' && !kube_spare.includes(inventory_hostname)"

    - import_role: { name: kube_cluster, tasks_from: ownership/report }
      when: kube_refused === 'none' && !kube_spare.includes(inventory_hostname)
