# Adds the cluster to a kubeconfig on this machine: -e kubeconfig=FILE (default ~/.kube/config). Other clusters in it are kept.
# yaml-language-server: $schema=.schemas/playbook.schema.json
- name: Add the cluster to the kubeconfig
  hosts: <%= server_group %>
  become: true
  gather_facts: true
  roles: [k3s_health]
  tasks:
    - name: Check that a server answers
      assert:
        that: k3s_answering.length > 0
        fail_msg: "no server answers, so the kubeconfig would not work: run status.yaml"

    - include_role: { name: k3s_kubeconfig }
      when: inventory_hostname === k3s_answering[0]
