# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Gives CoreDNS the replicas that the number of nodes needs.
  tsplay_version: 0.10.0-dev

- name: Scale the DNS
  hosts: "<%= kubeScalesDns(kube_servers, hostvars) ? kube_hosts : [] %>"
  become: true
  gather_facts: false
  roles: [kube_cluster]
  tasks:
    - include_role: { name: kube_addons, tasks_from: dns }
