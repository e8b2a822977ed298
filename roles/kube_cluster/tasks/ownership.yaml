- import_tasks: ownership/read.yaml
  when: kube_known_installation === null

- name: Store the installation of the host
  set_fact: { kube_installation: <%= kube_known_installation %> }
  when: kube_known_installation !== null

- include_tasks: ownership/read-servers.yaml
  when: kube_unread_servers.length > 0

- name: Determine the owner of the installation
  set_fact:
    kube_owner: <%= kubeOwner(inventory_hostname, kube_installation, kube_found_cluster) %>
    kube_keeps_settings: <%= vars.kube_configures === false %>
    # An earlier playbook of this run may have left these. No later play may execute its plan, or use its answers.
    kube_cluster_info: null
    kube_plan: null
