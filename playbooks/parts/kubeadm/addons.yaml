# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Installs the pod network, and applies the labels, taints and addons of the inventory. After changes of nodes, it also checks them.
  tsplay_version: 0.10.0-dev

- name: Install the pod network, labels and addons
  hosts: <%= kubeadm_hosts %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  roles: [kube_cluster]
  vars:
    kube_checks: "<%= kube_operation.changes === 'all' ? ['ready', 'dns', 'network'] : ['ready', 'dns'] %>"
    kube_awaited_plugin: <%= kube_operation.changes === 'all' %>
  tasks:
    - include_role: { name: kubeadm_cluster, tasks_from: require-adopted }
      when: &alone kube_operation.changes === 'none'

    - include_role: { name: kube_cluster, tasks_from: survey/require-answer }
      when: *alone

    - import_role: { name: kube_plan, tasks_from: checks }

    - include_role: { name: kubeadm_node, tasks_from: addons }
      vars:
        kube_nodes_are_current: "<%= kube_operation.changes === 'all' && !kubeHasSteps(vars.kube_plan ?? {}) %>"
        kubeadm_prunes: <%= kube_operation.changes === 'none' %>

    - include_role: { name: kube_kubeconfig }
      when:
        - &all kube_operation.changes === 'all'
        - inventory_hostname === kubeadm_api_host && (vars.kubeconfig ?? null) !== null

    - import_role: { name: firewall, tasks_from: after-addons }
      when: *all

    - include_role: { name: kube_cluster, tasks_from: skip/unmark }
      when:
        - *all
        - kube_known_node?.labels?.['tsplay.dev/skipped'] !== undefined

    - import_role: { name: kube_plan, tasks_from: checks/wait }
      when: *all

    - include_role: { name: kube_verify, tasks_from: network }
      when: [*all, kube_checks_network]

    - import_role: { name: kube_plan, tasks_from: checks/finish }

    - include_role: { name: kube_plan, tasks_from: access }
      when: [*all, kubeadm_plan.init.includes(inventory_hostname) && !ansible_check_mode]
