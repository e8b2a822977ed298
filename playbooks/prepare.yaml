# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Prepares the hosts for a cluster.
    It installs packages, kernel settings, the container runtime, binaries and images.
    It can run in shards. It starts no node, and a host that is a node only gets the binaries and images.
  tsplay_version: 0.10.0-dev
  configures: true
  listed: { Single steps and special clusters: 52 }
  checks: [kubeInventoryFindings]
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- name: Prepare the hosts
  hosts: <%= kube_hosts %>
  become: true
  gather_facts: true
  gather_timeout: <%= cluster_facts_timeout %>
  roles: [kube_cluster]
  tasks:
    # Each shard would resolve a channel separately, and could get a different release.
    - name: Check that the inventory pins a version
      assert:
        code: wrong-setting
        that: kube_requested_release !== null
        fail_msg: the inventory pins no version, so the hosts could get different ones
        remedies: ['Set <%= kube_distribution %>_version in the inventory']
        quiet: true

    - import_role: { name: kube_cluster, tasks_from: ownership/alone }

    - import_role: { name: k3s_service, tasks_from: binary/prepare }
      when: kube_distribution === 'k3s'

    - import_role: { name: kubeadm_node, tasks_from: install/prepare }
      when: kube_distribution === 'kubeadm'
