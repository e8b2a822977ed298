- name: Find the hosts of the named nodes
  kube_named_hosts:
    answers: <%= kube_answers %>
    hosts: <%= kube_inventory_hosts %>
    names: <%= kubeNodeNames(vars.cluster_named_nodes) %>
    etcd_hosts: <%= kube_etcd_hosts %>
    active: <%= ansible_play_hosts_all %>
  run_once: true
  register: kube_selection

- name: Leave the other hosts out of the next plays
  group_by: { key: tsplay_skipped }
  changed_when: false
  when: "!kube_selection.hosts.includes(inventory_hostname)"
