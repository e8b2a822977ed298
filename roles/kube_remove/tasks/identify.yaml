# The hosts that recall.yaml has added lack the earlier results.
- name: Identify the hosts of the departed nodes
  set_fact:
    kube_last_removal: <%= kubeLastRemoval(kube_membership, kube_inventory_hosts, kube_former_names, kube_distribution) %>
    kube_assumed_gone: <%= kube_assumed_gone %>
  run_once: true
