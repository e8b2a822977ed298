# Hosts without internet access. All files come from a directory on your machine, with one subdirectory per k3s version.
#   tsplay -i inventories/airgap.yaml playbooks/download.yaml
#   tsplay -i inventories/airgap.yaml playbooks/cluster.yaml
# yaml-language-server: $schema=.schemas/inventory.schema.json
k3s_cluster:
  children:
    server:
      hosts:
        192.0.2.11:
    agent:
      hosts:
        "192.0.2.[21:22]":

  vars:
    ansible_user: debian
    ansible_become: true
    k3s_version: v1.37.4+k3s1
    cluster_context: k3s-airgap

    # A relative path is resolved against the playbook directory, as in k3s-ansible.
    airgap_dir: /srv/k3s

    # If the hosts can reach a release mirror, use it instead of airgap_dir. Its layout is <mirror>/<version>/<file>.
    # k3s_mirror: https://mirror.example.com/k3s
