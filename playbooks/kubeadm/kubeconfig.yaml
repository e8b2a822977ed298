# kubeconfig.yaml for kubeadm.
# yaml-language-server: $schema=../.schemas/playbook.schema.json
- name: Add the cluster to the kubeconfig
  hosts: <%= kubeadm_servers %>
  become: true
  gather_facts: false
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_cluster, tasks_from: require-answer }

    - include_role: { name: k3s_kubeconfig }
      when: inventory_hostname === kubeadm_api_host && vars.k3s_person === undefined

    - include_role: { name: k3s_person }
      when: inventory_hostname === kubeadm_api_host && vars.k3s_person !== undefined
