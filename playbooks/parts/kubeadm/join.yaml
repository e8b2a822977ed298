# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Joins the hosts that the plan names.

- name: Join servers, one at a time
  hosts: <%= kubeadm_steps.join_servers ?? [] %>
  become: true
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_node, tasks_from: join }

- name: Join agents
  hosts: <%= kubeadm_steps.join_agents ?? [] %>
  become: true
  gather_facts: false
  serial: 50
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_node, tasks_from: join }
