# Shows the status of the cluster, and its differences from the inventory. Changes nothing.
#   -e status_file=FILE   also write the status as JSON
#   -e strict=true        fail if there is a problem
# yaml-language-server: $schema=.schemas/playbook.schema.json
- import_playbook: kubeadm/kubespray.yaml

- import_playbook: pools.yaml

- name: Show the status
  hosts: <%= kube_hosts %>
  become: true
  gather_facts: true
  gather_subset: [min]
  roles: [kube_status]
