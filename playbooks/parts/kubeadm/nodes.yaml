# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Creates the cluster, changes its nodes in turn, and joins hosts.
  tsplay_version: 0.10.0-dev

- name: Set up the etcd hosts
  hosts: "<%= kube_operation.changes === 'all' ? kubeadm_etcd_users : [] %>"
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_etcd }
      when: [kube_operation.changes === 'all', vars.kubeadm_etcd_plan?.active === true]

- import_playbook: rollout.yaml
  when: kube_operation.changes !== 'joins'

# prepare.yaml has done this for the hosts of a run that may change all.
- name: Install Kubernetes on the joining hosts
  hosts: <%= kube_joining.filter(host => kubeadm_nodes.includes(host)) %>
  become: true
  gather_facts: false
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_node, tasks_from: install }
      when: &joins kube_operation.changes === 'joins'

    - include_role: { name: kubeadm_node }
      when: *joins

- name: Admit the joining servers to etcd
  hosts: "<%= kube_joining.some(host => kubeadm_servers.includes(host)) ? kubeadm_etcd_hosts : [] %>"
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_etcd, tasks_from: firewall }
      when: *joins

- import_playbook: ../shared/missing-volumes.yaml
  when: kube_operation.changes !== 'version'

- import_playbook: join.yaml
  when: kube_operation.changes !== 'version'

- import_playbook: routes.yaml
  vars: { kubeadm_routed_hosts: <%= kube_future_nodes %> }
  when: *joins
