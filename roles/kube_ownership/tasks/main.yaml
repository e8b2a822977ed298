- import_tasks: read.yaml

- include_tasks: read-servers.yaml
  when: kube_unread_servers.length > 0

- name: Determine the owner of the installation
  set_fact:
    kube_owner: <%= kubeOwner(inventory_hostname, kube_installation, kube_found_cluster) %>
    kube_keeps_settings: <%= vars.kube_configures === false %>
    # These are the results of an earlier playbook.
    kube_cluster_info: null
    kube_plan: null
