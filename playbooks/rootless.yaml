# Runs a k3s server without root, as a systemd user service. Experimental, as in k3s. Needs cgroup v2; one host only.
#   tsplay -i inventory.yaml rootless.yaml -e k3s_rootless_user=debian
# yaml-language-server: $schema=.schemas/playbook.schema.json
- import_playbook: kubeadm/unsupported.yaml

- name: Run k3s without root
  hosts: <%= server_group %>
  become: true
  gather_facts: true
  roles: [k3s_rootless]
