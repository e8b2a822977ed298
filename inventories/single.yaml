# The smallest cluster: one server that also runs the pods and stores its data in SQLite.
#   tsplay -i inventories/single.yaml playbooks/cluster.yaml
# yaml-language-server: $schema=.schemas/inventory.schema.json
k3s_cluster:
  children:
    server:
      hosts:
        192.0.2.11:
    # Machines that run pods only. Add them here, now or later, and run the playbook again.
    agent:
      hosts: {}

  vars:
    ansible_user: debian
    ansible_port: 22
    ansible_become: true

    # https://github.com/k3s-io/k3s/releases
    k3s_version: v1.37.4+k3s1
    # Or use the newest version of a channel: stable, latest, or a minor version. Every run resolves it again.
    # k3s_channel: v1.37

    # By default, the first server generates a random token for the servers. Keep a copy with your backups, because
    # snapshots cannot be restored without it. It grants admin access to the cluster: do not commit it unencrypted.
    # token: a-long-random-string

    # The name of the cluster. It is the kubectl context, and `reset.yaml` asks for it as confirmation.
    cluster_context: k3s-single

    # Add the cluster to the kubeconfig on your machine. Other clusters in the file are kept.
    # kubeconfig: ~/.kube/config
