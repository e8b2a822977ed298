# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Creates or changes the cluster, but removes no node.
    A second run changes nothing. After an interruption, the same command continues.
  tsplay_version: 0.10.0-dev
  configures: true
  listed: { Single steps and special clusters: 53 }
  options:
    kubeconfig: { from: parts/options.yaml }
    discard_settings: { from: parts/options.yaml }
    discard_snapshots: { from: parts/options.yaml }
    discard_volumes: { from: parts/options.yaml, description: let a reinstalled host replace a node that had volumes }
    discard_claims: { from: parts/options.yaml }
    discard_data: { type: bool, description: accept the loss of your objects with a disabled component of k3s }
    cluster_force_drain: { from: parts/options.yaml }
    cluster_workload_timeout: { from: parts/options.yaml }
    cluster_skip_unreachable: { from: parts/options.yaml }
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/converge.yaml
  vars:
    kube_operation: { changes: all, removes: none, addons: true }
