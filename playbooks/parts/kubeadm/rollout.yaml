# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Creates the cluster, or changes its nodes in turn. Kubelets come last, as they must not be newer than any API server.
  tsplay_version: 0.10.0-dev

- name: Plan the changes
  hosts: <%= vars.kubeadm_part_hosts ?? kubeadm_hosts %>
  become: true
  any_errors_fatal: true
  tasks:
    - import_role: { name: kubeadm_cluster, tasks_from: plan-rollout }

- name: Create the cluster
  vars: { kube_phase: kubeadm-create }
  hosts: <%= kube_phase_hosts %>
  become: true
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_node, tasks_from: init }

- name: Check the new etcd version and take a snapshot
  vars: { kube_phase: kubeadm-etcd }
  hosts: <%= kube_phase_hosts %>
  become: true
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_node, tasks_from: before-etcd }

- name: Restart the container runtimes
  vars: { kube_phase: kubeadm-runtime }
  hosts: <%= kube_phase_hosts %>
  serial: <%= kube_phase_batches %>
  become: true
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_node, tasks_from: restart-runtime }

- name: Update the control plane nodes, one at a time
  vars: { kube_phase: kubeadm-control-plane }
  hosts: <%= kube_phase_hosts %>
  serial: <%= kube_phase_batches %>
  become: true
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_node, tasks_from: control-plane }

# Before the upload, so that no joining server gets settings that crash.
- name: Wait for the controllers of the changed servers
  hosts: <%= kubeUnprovenServers(kubeadm_servers, hostvars).slice(0, 1) %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kube_rolling, tasks_from: controllers }

- name: Upload the kubeadm configuration
  vars: { kube_phase: kubeadm-upload }
  hosts: <%= kube_phase_hosts %>
  become: true
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_node, tasks_from: upload }

- name: Restart the kubelets
  vars: { kube_phase: kubeadm-kubelet }
  hosts: <%= kube_phase_hosts %>
  serial: <%= kube_phase_batches %>
  become: true
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_node, tasks_from: kubelet }
