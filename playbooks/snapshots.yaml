# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Lists the snapshots on the servers and in S3.
    tsplay restore --snapshot NAME restores one.
  tsplay_version: 0.10.0-dev
  listed: { Back up and restore: 32 }
  result: true
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false, kube_reads: servers }

- import_playbook: parts/<%= kube_distribution %>/snapshots.yaml
