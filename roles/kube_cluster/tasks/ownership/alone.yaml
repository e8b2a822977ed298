# Ownership check for sharded runs, which cannot read the servers. A server is accepted as its own cluster;
# an agent must point to an address in the inventory.
- name: Read the installation of the host
  kube_installation: { gather_timeout: <%= cluster_facts_timeout %> }
  register: kube_installation

- import_tasks: require.yaml
  vars:
    kube_endpoints: "<%= kube_installation[kube_distribution].cluster === null ? [] : vars.kube_api_names %>"
    kube_owner: <%= kubeOwnerAlone({ inventory_hostname, kube_installation, kube_distribution, kube_is_server, kube_endpoints }) %>
