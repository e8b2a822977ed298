# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Tests the nodes and the network from a reachable server.
  tsplay_version: 0.10.0-dev

- name: Test the cluster
  hosts: <%= k3s_server_hosts %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  gather_subset: [min]
  roles: [k3s_cluster]
  tasks:
    - include_role: { name: kube_cluster, tasks_from: survey/require-answer }
      # The tasks below run on a server of this run, so the answers of other servers do not count.
      vars: { kube_answer_needed: ', so the network cannot be tested', kube_outside_info: null }

    - name: Test the nodes and the network
      include_role: { name: kube_verify }
      when: inventory_hostname === kube_answering[0]
