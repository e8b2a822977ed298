# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Creates or changes the cluster, joins new nodes, and installs the addons.
  tsplay_version: 0.9.0-dev

- name: Set up the etcd hosts
  hosts: <%= kubeadm_etcd_users %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_etcd }
      when: vars.kubeadm_etcd_plan?.active === true

- import_playbook: rollout.yaml

- import_playbook: join.yaml

- name: Install the pod network, labels and addons
  hosts: <%= kubeadm_hosts %>
  become: true
  gather_facts: false
  roles: [kube_cluster]
  vars: { kube_checks: [ready, dns, network], kube_awaited_plugin: true }
  tasks:
    - import_role: { name: kube_plan, tasks_from: checks }

    - include_role: { name: kubeadm_node, tasks_from: addons }
      vars: { kube_nodes_are_current: <%= !kubeHasSteps(kube_plan) %> }

    - include_role: { name: kube_kubeconfig }
      when: inventory_hostname === kubeadm_api_host && (vars.kubeconfig ?? null) !== null

    - import_role: { name: firewall, tasks_from: after-addons }

    - include_role: { name: kube_cluster, tasks_from: skip/unmark }
      when: kube_known_node?.labels?.['tsplay.dev/skipped'] !== undefined

    - import_role: { name: kube_plan, tasks_from: checks/wait }

    - include_role: { name: kube_verify, tasks_from: network }
      when: kube_checks_network

    - import_role: { name: kube_plan, tasks_from: checks/finish }

    - include_role: { name: kube_plan, tasks_from: access }
      when: kubeadm_plan.init.includes(inventory_hostname) && !ansible_check_mode

- name: Schedule the backups
  hosts: <%= kubeadm_servers %>
  become: true
  gather_facts: false
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_backup, tasks_from: schedule }
