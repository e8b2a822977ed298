# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Lists the etcd snapshots of k3s on the servers and in S3.
    tsplay restore --snapshot NAME restores one.
  listed: { Back up and restore: 32 }
  result: true
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/kubeadm/unsupported.yaml
  when: kube_distribution === 'kubeadm'

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false, kube_reads: servers }

- name: Snapshots
  hosts: <%= k3s_server_hosts %>
  become: true
  roles: [k3s_cluster]
  tasks:
    - include_role: { name: k3s_restore, tasks_from: list.yaml }
