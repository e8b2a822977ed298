# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Checks whether the hosts can form a cluster.
  tsplay_version: 0.10.0-dev

- name: Check the etcd hosts
  hosts: <%= kubeadm_etcd_users %>
  become: true
  gather_facts: false
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_etcd, tasks_from: preflight }

- name: Check the hosts
  hosts: <%= kubeadm_hosts %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  roles: [kube_cluster]
  tasks:
    - import_role: { name: preflight }
      vars: { cgroup_driver_rolls: true }

    - name: Report success
      debug: { msg: "Hosts that can be nodes of <%= cluster_context %>: <%= ansible_play_hosts.length %>" }
      run_once: true
