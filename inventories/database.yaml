# Two servers that store their data in an external PostgreSQL, MySQL or etcd. Servers can be added and removed freely.
#   tsplay -i inventories/database.yaml playbooks/cluster.yaml -e @secrets.yaml
# yaml-language-server: $schema=.schemas/inventory.schema.json
k3s_cluster:
  children:
    server:
      hosts:
        "192.0.2.[11:12]":
    agent:
      hosts:
        "192.0.2.[21:23]":

  vars:
    ansible_user: debian
    ansible_become: true
    k3s_version: v1.37.4+k3s1
    cluster_context: k3s-database
    api_endpoint: 192.0.2.10

    # All servers need the same token: it encrypts their bootstrap data in the database. Keep both in an encrypted file:
    # token: a-long-random-string
    # k3s_datastore_endpoint: postgres://k3s:password@192.0.2.5:5432/k3s
    use_external_database: true
