- name: Describe the cluster
  set_fact:
    kube_description: <%= k3sDescription({ k3s_listed_nodes, inventory_hostname, k3s_node_name, hostvars }) %>
