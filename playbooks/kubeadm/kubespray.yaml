# The first part of the playbooks that kubeadm has. It translates an inventory of kubespray, and reports a missing group of servers.
# yaml-language-server: $schema=../.schemas/playbook.schema.json
- name: Read the inventory of kubespray
  hosts: "<%= kubeadmKubesprayHosts({ groups, hostvars, server_group: vars.server_group }) %>"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - include_role: { name: kubeadm_kubespray }
