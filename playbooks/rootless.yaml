# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Runs a k3s server without root, as a systemd user service.
    Experimental, as in k3s. It needs cgroup v2, and supports one host.
  tsplay_version: 0.10.0-dev
  listed: { Single steps and special clusters: 57 }
  options:
    k3s_rootless_user: { type: str, flag: run-as, value: USER, description: the user who runs k3s (the user who logs in) }
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/kubeadm/unsupported.yaml
  when: kube_distribution === 'kubeadm'

- name: Run k3s without root
  hosts: <%= server_group %>
  become: true
  gather_facts: true
  gather_timeout: <%= cluster_facts_timeout %>
  roles: [k3s_rootless]
