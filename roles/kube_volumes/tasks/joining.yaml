# Runs on a host without an installation. It would meet the node affinity of a node with its name, and have none of the data.
- import_tasks: main.yaml

- name: Check that the host replaces no node with volumes
  fail:
    msg: <%= inventory_hostname %> has no installation, and would replace the node <%= kube_node_name %>, so <%= kube_replaced_volumes %>. Nothing was changed
  vars: { kube_replaced_volumes: "<%= kubeReplacedVolumes(kube_volume_list, kube_node_name) %>" }
  when: kube_replaced_volumes !== null && !kube_discards_volumes
