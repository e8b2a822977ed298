# Adds the cluster to a kubeconfig on this machine: -e kubeconfig=FILE (default ~/.kube/config). Other clusters in it are kept.
# yaml-language-server: $schema=.schemas/playbook.schema.json
- import_playbook: kubeadm/kubespray.yaml

- name: Add the cluster to the kubeconfig
  hosts: <%= k3s_server_hosts %>
  become: true
  gather_facts: true
  roles: [k3s_health]
  tasks:
    - name: Check that a server answers
      assert:
        that: k3s_answering.length > 0
        fail_msg: "no server answers, so the kubeconfig would not work: run status.yaml"
      run_once: true

    - include_role: { name: k3s_kubeconfig }
      when: inventory_hostname === k3s_answering[0]

- import_playbook: kubeadm/kubeconfig.yaml
