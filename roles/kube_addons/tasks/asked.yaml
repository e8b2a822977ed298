# Entry point for playbooks such as cluster.yaml: they delete objects only while the inventory requests some.
- include_tasks: objects.yaml
  vars: { k3s_addons_prunes: false }
  when: inventory_hostname === ansible_play_hosts[0]

- import_tasks: host.yaml
