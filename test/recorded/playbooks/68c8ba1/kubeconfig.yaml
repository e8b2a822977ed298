# Adds the cluster to a kubeconfig of this machine: -e kubeconfig=FILE (default ~/.kube/config). All else in it stays.
- name: Servers
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  gather_facts: true
  roles: [k3s_health]
  tasks:
    - name: a server answers
      assert:
        that: k3s_answering.length > 0
        fail_msg: no server answers, so none has a kubeconfig that would work; look at status.yaml

    - name: kubeconfig of <%= cluster_context %>
      include_role: { name: k3s_kubeconfig }
      when: inventory_hostname === k3s_answering[0]
