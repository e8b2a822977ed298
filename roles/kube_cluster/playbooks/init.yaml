# The playbook of `tsplay init --from HOST`. HOST is the only host of the group server. No host is changed.
- name: Read the cluster
  hosts: server
  become: true
  gather_facts: true
  gather_timeout: <%= cluster_facts_timeout %>
  tasks:
    - import_role: { name: kube_cluster, tasks_from: adopt/detect }

    - include_role: { name: k3s_cluster, tasks_from: adopt/find-nodes }
      when: kube_distribution === 'k3s'

    - include_role: { name: kubeadm_cluster, tasks_from: adopt/describe }
      when: kube_distribution === 'kubeadm'

- name: Read the other nodes
  hosts: <%= groups.k3s_found_nodes ?? [] %>
  become: true
  gather_facts: false
  # If a node cannot be read, most of its settings are still available from the API.
  ignore_errors: true
  tasks:
    - import_role: { name: kube_cluster, tasks_from: ownership/read }

- name: Write the inventory
  hosts: server
  gather_facts: false
  roles: [kube_cluster]
  tasks:
    - include_role: { name: k3s_cluster, tasks_from: adopt/describe }
      when: kube_distribution === 'k3s'

    - import_role: { name: kube_cluster, tasks_from: adopt }
