# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Joins the hosts that scale.yaml has selected.
  tsplay_version: 0.9.0-dev

- name: Install Kubernetes on the joining hosts
  hosts: <%= kube_joining.filter(host => kubeadm_nodes.includes(host)) %>
  become: true
  gather_facts: false
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_node, tasks_from: install }

    - include_role: { name: kubeadm_node }

- name: Admit the joining servers to etcd
  hosts: "<%= kube_joining.some(host => kubeadm_servers.includes(host)) ? kubeadm_etcd_hosts : [] %>"
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_etcd, tasks_from: firewall }

- import_playbook: join.yaml

- import_playbook: routes.yaml

- name: Schedule the backups
  hosts: <%= kubeadm_servers.filter(host => kube_joining.includes(host)) %>
  become: true
  gather_facts: false
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_backup, tasks_from: schedule }
