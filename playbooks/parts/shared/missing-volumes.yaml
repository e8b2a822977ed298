# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Keeps pods from starting on empty directories, where a joining host has the name of a node that had volumes.
  tsplay_version: 0.10.0-dev

- name: Reserve the paths of missing volumes
  hosts: "<%= ansible_check_mode ? [] : kubePlannedJoins(groups.all, hostvars) %>"
  become: true
  gather_facts: false
  roles: [kube_cluster]
  tasks:
    - name: Read the volumes
      kube_provisioned_volumes: { kubectl: <%= kube_kubectl %>, timeout: <%= 30 * cluster_timeout_factor %> }
      delegate_to: <%= kube_api_host %>
      run_once: true
      when: kube_api_host !== null
      register: kube_provisioned

    - name: Reserve the paths
      kube_volume_hold: { paths: <%= kube_created_paths %> }
      vars: { tsplay_topic: means, kube_created_paths: "<%= kubeCreatedPaths(kube_provisioned.volumes ?? [], kube_node_name) %>" }
      when: kube_created_paths.length > 0
