# Adds the cluster to a kubeconfig on this machine: -e kubeconfig=FILE (default ~/.kube/config). Other clusters in it are kept.
#   -e user=NAME   writes the kubeconfig of a person instead, with -e role=edit -e namespace=shop -e user_groups=a,b -e lifetime=30d
#   -e user=NAME -e revoke=true   deletes the bindings of that person
# yaml-language-server: $schema=.schemas/playbook.schema.json
- import_playbook: kubeadm/kubespray.yaml

- name: Check the options
  hosts: <%= kube_servers %>
  gather_facts: false
  any_errors_fatal: true
  # Only -e overrides these: inventories use such names for other purposes.
  vars: { user: null, user_groups: null, lifetime: null, role: null, namespace: null, revoke: null, kubeconfig: null }
  roles: [kube_distribution]
  tasks:
    - include_role: { name: k3s_person, tasks_from: options }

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
      when: inventory_hostname === k3s_answering[0] && vars.k3s_person === undefined

    - include_role: { name: k3s_person }
      when: inventory_hostname === k3s_answering[0] && vars.k3s_person !== undefined

- import_playbook: kubeadm/kubeconfig.yaml
