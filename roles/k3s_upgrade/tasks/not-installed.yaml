# An upgrade never adds hosts to the cluster.
- name: Refuse a server without k3s
  fail:
    code: not-installed
    msg: k3s is not installed on the server <%= inventory_hostname %>. Nothing was changed
    remedies:
      - { text: "Remove it from the inventory, or add it", command: cluster }
  when: kube_is_server

- name: Report that the host is skipped
  debug: { msg: "k3s is not installed, so this host is skipped. To add it, run <%= tsplayCommand('scale') %>" }

- name: Exclude the host from the upgrade
  group_by: { key: kube_spare }
  changed_when: false
