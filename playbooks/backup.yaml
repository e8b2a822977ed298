# Copies a snapshot of the cluster, its token and the configuration of the servers to this machine, into a directory that only
# you can read: <directory of the inventory>/backups/<cluster_context>/<time>. restore.yaml -e backup=DIRECTORY restores it.
# yaml-language-server: $schema=.schemas/playbook.schema.json
- import_playbook: kubeadm/kubespray.yaml

- name: Back up the cluster
  hosts: <%= k3s_server_hosts %>
  become: true
  gather_facts: true
  roles: [k3s_backup]

- import_playbook: kubeadm/backup.yaml
