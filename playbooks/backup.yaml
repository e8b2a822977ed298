# Copies a snapshot of the cluster, its token and the configuration of the servers to this machine, into a directory that only
# you can read: <directory of the inventory>/backups/<cluster_context>/<time>. restore.yaml -e backup=DIRECTORY restores it.
# yaml-language-server: $schema=.schemas/playbook.schema.json
- name: Back up the cluster
  hosts: <%= server_group %>
  become: true
  gather_facts: true
  roles: [k3s_backup]
