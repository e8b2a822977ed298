# Brings what runs on the cluster beside k3s to what the inventory says: manifests, charts, values of Traefik, namespaces with
# their limits, labels and taints of nodes; and the hosts' etcdctl and log of network policies. What an earlier run applied
# and the inventory does not name any more is deleted. cluster.yaml does the same at its end, where something is asked for.
- name: Servers
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  gather_facts: true
  roles: [k3s_health]
  tasks:
    - name: a server answers
      assert:
        that: k3s_answering.length > 0
        fail_msg: no server answers; look at status.yaml
      run_once: true

- name: Addons
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: true
  roles: [k3s_cluster]
  tasks:
    - include_role: { name: k3s_upgrade, tasks_from: nodes }

    - include_role: { name: k3s_addons }
