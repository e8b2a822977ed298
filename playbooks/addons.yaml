# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Applies manifests, charts, namespaces, labels and taints.
    Objects of earlier runs that the inventory no longer contains are deleted. tsplay cluster does the same at its end.
  tsplay_version: 0.10.0-dev
  configures: true
  listed: { Single steps and special clusters: 54 }
  options:
    rerun_jobs: { from: parts/options.yaml }
    cluster_skip_unreachable: { from: parts/options.yaml }
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/converge.yaml
  vars:
    kube_operation: { changes: none, removes: none, addons: true }
