# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Changes the token of the servers.
    Servers restart one at a time, then agents in batches. Earlier snapshots need the old token: servers keep it in server/token-until-TIME.
  tsplay_version: 0.10.0-dev
  configures: true
  listed: { Certificates and secrets: 41 }
  examples:
    - tsplay token --save-token secrets/token
  options:
    new_token_file: { type: path, exists: true, description: read the new token from this file (k3s generates one) }
    save_token: { type: path, description: save the new token in this file }
    batch: { from: parts/options.yaml }
    cluster_skip_unreachable: { from: parts/options.yaml }
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/kubeadm/unsupported.yaml
  when: kube_distribution === 'kubeadm'

- import_playbook: parts/k3s/all-servers.yaml

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false }

- import_playbook: parts/shared/skip.yaml
  vars: { kube_skip_lockout: a new token }

- name: Plan the restarts
  hosts: <%= k3s_hosts %>
  become: true
  tasks:
    - import_role: { name: k3s_credentials, tasks_from: token/plan }

- name: Change the token
  vars: { tsplay_topic: means }
  hosts: <%= k3s_server_hosts %>
  become: true
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_credentials, tasks_from: token }

- name: Write the new token on every node
  vars: { tsplay_topic: means }
  hosts: <%= k3s_hosts %>
  become: true
  tasks:
    - import_role: { name: k3s_credentials, tasks_from: token/distribute }
      when: facts.k3s.role !== null

- name: Restart the nodes with the new token
  vars: { kube_phase: token, tsplay_topic: means }
  hosts: <%= kube_phase_hosts %>
  serial: <%= kube_phase_batches %>
  become: true
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_credentials, tasks_from: token/node }

# Until every node has the new token, the servers keep the old one for the next run.
- name: Finish the token change
  vars: { tsplay_topic: means }
  hosts: <%= k3s_hosts %>
  become: true
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_credentials, tasks_from: token/finished }
      when: kube_is_server && kube_no_host_failed
