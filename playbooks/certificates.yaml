# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: Shows when the certificates expire, and replaces them.
  options:
    min_days: fail if a certificate expires within this number of days
    all: 'true: show every certificate'
    rotate: 'true: create new keys and certificates, on one server at a time, then on agents'
    ca_dir: install the CAs in this directory of the controller
    service_account_key: 'true: create a new signing key for service account tokens'
    force: 'true: install CAs that are not signed by the current root CA'
    confirm: the name of the cluster, if new CAs disconnect all nodes at once
    batch: the most agents to restart at the same time, as a number or percentage (cluster_agents_at_once)
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- import_playbook: parts/k3s/all-servers.yaml
  vars: { k3s_needs_all_servers: "<%= (vars.ca_dir ?? null) !== null || toBool(vars.service_account_key ?? false) %>" }
  when: kube_distribution === 'k3s'

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false }

- import_playbook: parts/<%= kube_distribution %>/certificates.yaml
