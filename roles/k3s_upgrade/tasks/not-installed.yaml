# An upgrade never adds hosts to the cluster.
- name: Refuse a server without k3s
  fail: { msg: "k3s is not installed on the server <%= inventory_hostname %>: add it with cluster.yaml, or remove it from the inventory. Nothing was changed" }
  when: kube_is_server

- name: Show that the host is not upgraded
  debug: { msg: "k3s is not installed, so this host is skipped. To add it, run scale.yaml" }

- name: Leave the host out
  group_by: { key: kube_spare }
  changed_when: false
