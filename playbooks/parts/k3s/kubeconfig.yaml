# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Writes the kubeconfig of the administrator or of a user.
  tsplay_version: 0.10.0-dev

- import_playbook: any-server.yaml

- name: Add the cluster to the kubeconfig
  hosts: <%= k3s_server_hosts %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  roles: [k3s_cluster]
  tasks:
    - include_role: { name: kube_cluster, tasks_from: survey/require-answer }
      # The tasks below run on a server of this run, so the answers of other servers do not count.
      vars: { kube_answer_needed: ', so the kubeconfig would not work', kube_outside_info: null }

    - include_role: { name: kube_kubeconfig }
      when: inventory_hostname === kube_answering[0] && vars.k3s_person === undefined

    - include_role: { name: kube_kubeconfig, tasks_from: user }
      when: inventory_hostname === kube_answering[0] && vars.k3s_person !== undefined
