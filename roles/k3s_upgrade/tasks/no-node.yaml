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
  when: facts.k3s.role === null

# A removal has revoked its token, so it would not start.
- name: Report that the agent is skipped
  debug: { msg: "the cluster has no node <%= k3s_node_name %>, so this host is skipped. To add it, run <%= tsplayCommand('apply') %>" }
  when: facts.k3s.role !== null

- name: Exclude the host from the upgrade
  group_by: { key: kube_spare }
  changed_when: false
