# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Keeps pods from starting on empty directories, once the restored nodes run.
  tsplay_version: 0.10.0-dev

- name: Reserve the paths of missing volumes
  hosts: "<%= ansible_check_mode ? [] : kubeReadHosts(kube_nodes, hostvars).filter(host => hostvars[host].kube_found_volumes?.held?.length > 0 && !groups.kube_spare?.includes(host)) %>"
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kube_cluster]
  tasks:
    - name: Reserve the paths
      kube_volume_hold: { paths: <%= kube_found_volumes.held %> }
      vars: { tsplay_topic: means }
