# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Limits the later plays to the hosts of the nodes that the user has named.
  tsplay_version: 0.10.0-dev

- name: Select the named nodes
  hosts: "<%= vars.cluster_named_nodes === undefined ? [] : [...kube_hosts, ...toBool(vars.with_etcd ?? false) ? kube_etcd_hosts : []] %>"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: kube_cluster, tasks_from: select }
