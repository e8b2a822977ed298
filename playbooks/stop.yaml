# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Stops k3s on agents, then on servers.
    tsplay start starts it again.
  tsplay_version: 0.10.0-dev
  listed: { Change nodes: 26 }
  options:
    kill: { type: bool, description: also stop the pods }
    cluster_skip_unreachable: { from: parts/options.yaml }
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/kubeadm/unsupported.yaml
  when: kube_distribution === 'kubeadm'

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false }

- import_playbook: parts/shared/skip.yaml
  vars: { kube_skip_misses: its stop }

- name: Plan the stop
  hosts: <%= k3s_hosts %>
  become: true
  tasks:
    - import_role: { name: k3s_power, tasks_from: plan }
      vars: { power: stopped }

- name: Stop the agents
  vars: { kube_phase: power-agents }
  hosts: <%= kube_phase_hosts %>
  become: true
  roles: [{ role: k3s_power, power: stopped }]

- name: Stop the servers
  vars: { kube_phase: power-servers }
  hosts: <%= kube_phase_hosts %>
  become: true
  roles: [{ role: k3s_power, power: stopped }]
