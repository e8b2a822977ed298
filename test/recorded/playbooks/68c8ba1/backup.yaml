# Brings a snapshot of the cluster, its token and the servers' configuration to this machine, into a folder that only you
# read: <inventory's folder>/backups/<cluster_context>/<time>. restore.yaml -e backup=FOLDER brings it back.
- name: Backup
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  gather_facts: true
  roles: [k3s_backup]
