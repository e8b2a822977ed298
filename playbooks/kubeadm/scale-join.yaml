# Part of scale.yaml: joins hosts to a kubeadm cluster.
# yaml-language-server: $schema=../.schemas/playbook.schema.json
- name: Install Kubernetes on the joining hosts
  hosts: <%= [...kubeadm_steps.join_servers ?? [], ...kubeadm_steps.join_agents ?? []] %>
  become: true
  gather_facts: false
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_install }

    - include_role: { name: kubeadm_node }

- import_playbook: join.yaml

- import_playbook: routes.yaml
