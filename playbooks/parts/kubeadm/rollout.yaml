# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Creates the cluster, or changes its nodes in turn. Kubelets come last, as they must not be newer than any API server.

- name: Create the cluster
  hosts: <%= kubeadm_steps.init ?? [] %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_node, tasks_from: init }

- name: Check the new etcd version and take a snapshot
  hosts: "<%= kubeadm_steps.changes_etcd ? [kubeadm_steps.api_host] : [] %>"
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_node, tasks_from: check-etcd }
      when: "!ansible_check_mode"

    - include_role: { name: kubeadm_backup, tasks_from: save }
      vars: { kubeadm_saved_in: /var/lib/tsplay-kubeadm/before-upgrade }
      when: kubeadm_plan.saves

- name: Restart the container runtimes, servers one at a time
  hosts: <%= kubeadm_runtime_turns.hosts %>
  become: true
  gather_facts: false
  serial: <%= kubeadm_runtime_turns.batches %>
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_node, tasks_from: restart-runtime }

- name: Update the control plane nodes, one at a time
  hosts: <%= [...kubeadm_steps.upgrade ?? [], ...kubeadm_steps.configure ?? []] %>
  become: true
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_node, tasks_from: control-plane }

- name: Upload the kubeadm configuration
  hosts: <%= kubeadm_steps.upload ?? [] %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_node, tasks_from: upload }
      vars: { kubeadm_restarts_proxy: <%= kubeadm_plan.restarts_proxy %> }

- name: Restart the kubelets of servers, one at a time
  hosts: <%= kubeadm_steps.server_kubelets ?? [] %>
  become: true
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_node, tasks_from: kubelet }

- name: Restart the kubelets of agents in batches
  hosts: <%= kubeadm_steps.agent_kubelets ?? [] %>
  become: true
  gather_facts: false
  serial: <%= kubeadm_steps.batches %>
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_node, tasks_from: kubelet }
