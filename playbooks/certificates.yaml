# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: Shows when the certificates expire, and replaces them.
  tsplay_version: 0.10.0-dev
  listed: { Certificates and secrets: 40 }
  examples:
    - tsplay certificates --min-days 30
    - tsplay certificates --rotate
  options:
    min_days: { type: int, description: fail if a certificate expires within this number of days }
    all: { type: bool, description: show every certificate }
    rotate: { type: bool, result: false, description: 'replace the keys and certificates of all nodes, but not the CAs' }
    ca_dir: { type: path, value: DIR, exists: true, result: false, description: install the CAs in this directory }
    service_account_key: { type: bool, result: false, description: sign service account tokens with a new key; existing tokens stay valid }
    force: { type: bool, flag: force-ca, description: install CAs that are not signed by the current root CA }
    confirm: { from: parts/options.yaml, description: 'the name of the cluster, if new CAs disconnect all nodes at once' }
    batch: { from: parts/options.yaml }
    cluster_skip_unreachable: { from: parts/options.yaml }
  plan: ask
  result: true
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- import_playbook: parts/k3s/all-servers.yaml
  vars: { k3s_needs_all_servers: "<%= (vars.ca_dir ?? null) !== null || toBool(vars.service_account_key ?? false) %>" }
  when: kube_distribution === 'k3s'

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false }

- import_playbook: parts/shared/skip.yaml
  vars: { kube_skip_misses: the check or the renewal of its certificates, kube_skip_lockout: "<%= vars.ca_dir ? 'a new CA' : null %>" }

- import_playbook: parts/<%= kube_distribution %>/certificates.yaml
