# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Upgrades every node to another version.
    Set that version in the inventory too.
    Of the other settings in the inventory, it applies only those that the version needs.
    Servers come first, one at a time, then agents in batches (cluster_agents_at_once). Before the first change, everything is checked, and
    a snapshot is saved. After a failure or an interruption, the same command continues.
  tsplay_version: 0.10.0-dev
  configures: true
  listed: { Change nodes: 20 }
  examples:
    - tsplay upgrade v1.37.4
  options:
    k3s_version: { from: parts/options.yaml }
    kubeadm_version: { from: parts/options.yaml }
    discard_settings: { from: parts/options.yaml }
    cluster_force_drain: { from: parts/options.yaml }
    cluster_workload_timeout: { from: parts/options.yaml }
    cluster_skip_unreachable: { from: parts/options.yaml }
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/converge.yaml
  vars:
    kube_operation: { changes: version, removes: none, addons: false }
    k3s_crosses_minor: true
