# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Writes the kubeconfig of the administrator or of a user.
  tsplay_version: 0.10.0-dev

- name: Add the cluster to the kubeconfig
  hosts: <%= kubeadm_servers %>
  become: true
  gather_facts: false
  roles: [kubeadm_cluster]
  vars:
    # If tsplay did not configure the server, its certificate may lack the inventory address. Default to the endpoint it uses.
    k3s_url: "<%= kubeadm_found && api_endpoint === kubeadm_default_endpoint ? 'https://' + kubeadm_found.endpoint : kubeadm_url %>"
  tasks:
    - include_role: { name: kube_cluster, tasks_from: survey/require-answer }

    - include_role: { name: kube_kubeconfig }
      when: inventory_hostname === kubeadm_api_host && vars.k3s_person === undefined

    - include_role: { name: kube_kubeconfig, tasks_from: user }
      when: inventory_hostname === kubeadm_api_host && vars.k3s_person !== undefined
