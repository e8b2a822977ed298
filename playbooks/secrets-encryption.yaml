# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Shows or enables encryption of Secrets, or rotates keys.
    A change encrypts all Secrets again, and restarts the servers one at a time. After an interruption, the same command continues.
  tsplay_version: 0.10.0-dev
  configures: true
  listed: { Certificates and secrets: 42 }
  examples:
    - tsplay secrets-encryption
    - tsplay secrets-encryption --rotate
  options:
    enable: { type: bool, result: false, description: enable encryption }
    rotate: { type: bool, result: false, description: create a new key }
  plan: ask
  result: true
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/kubeadm/unsupported.yaml
  when: kube_distribution === 'kubeadm'

- import_playbook: parts/k3s/all-servers.yaml
  vars: { k3s_needs_all_servers: "<%= toBool(vars.enable ?? false) || toBool(vars.rotate ?? false) %>" }

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false, kube_reads: servers }

- name: Plan the steps
  hosts: <%= k3s_server_hosts %>
  become: true
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_credentials, tasks_from: encryption }

# A change has up to three steps. After each step, all servers restart to load the result.
- import_playbook: parts/k3s/secrets-encryption-step.yaml
  vars: { k3s_encryption_pass: 1 }

- import_playbook: parts/k3s/secrets-encryption-step.yaml
  vars: { k3s_encryption_pass: 2 }

- import_playbook: parts/k3s/secrets-encryption-step.yaml
  vars: { k3s_encryption_pass: 3 }

- name: Show the result
  hosts: <%= k3s_server_hosts %>
  become: true
  roles: [k3s_cluster]
  tasks:
    - include_role: { name: k3s_credentials, tasks_from: encryption/show }
