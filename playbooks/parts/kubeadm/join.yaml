# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Joins the hosts that the plan lists.
  tsplay_version: 0.10.0-dev

- name: Join servers, one at a time
  vars: { kube_phase: kubeadm-join-servers }
  hosts: <%= kube_phase_hosts %>
  serial: <%= kube_phase_batches %>
  become: true
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_node, tasks_from: join }

- name: Join agents
  vars: { kube_phase: kubeadm-join-agents }
  hosts: <%= kube_phase_hosts %>
  serial: <%= kube_phase_batches %>
  become: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_node, tasks_from: join }
