# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: Starts k3s on all servers at once, then on agents.
  tsplay_version: 0.10.0-dev
  listed: { Change nodes: 27 }
  options:
    cluster_skip_unreachable: { from: parts/options.yaml }
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/kubeadm/unsupported.yaml
  when: kube_distribution === 'kubeadm'

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false }

- import_playbook: parts/shared/skip.yaml
  vars: { kube_skip_misses: its start }

- name: Plan the start
  hosts: <%= k3s_hosts %>
  become: true
  tasks:
    - import_role: { name: k3s_power, tasks_from: plan }
      vars: { power: started }

- name: Start the servers
  vars: { kube_phase: power-servers }
  hosts: <%= kube_phase_hosts %>
  become: true
  roles: [{ role: k3s_power, power: started }]

- name: Start the agents
  vars: { kube_phase: power-agents }
  hosts: <%= kube_phase_hosts %>
  become: true
  roles: [{ role: k3s_power, power: started }]
