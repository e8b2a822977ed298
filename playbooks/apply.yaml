# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Makes the cluster match the inventory.
    It also removes the labels, taints and objects that you removed from the inventory.
  tsplay_version: 0.10.0-dev
  configures: true
  listed: { Create and inspect: 12 }
  examples:
    - tsplay apply
    - tsplay apply --prune
  options:
    prune_nodes: { type: bool, flag: prune, abbreviates: true, description: also remove the nodes that you removed from the inventory }
    kubeconfig: { from: parts/options.yaml }
    cluster_force_drain: { from: parts/options.yaml }
    cluster_workload_timeout: { from: parts/options.yaml }
    force: { type: bool, flag: force-changes, description: 'continue after a slow drain or with a weakened etcd; with kubeadm, also drop edits of the static pods' }
    discard_settings: { from: parts/options.yaml }
    discard_snapshots: { from: parts/options.yaml }
    discard_volumes: { from: parts/options.yaml, description: 'move no volume, and accept the loss of those on nodes that leave or were reinstalled' }
    discard_claims: { from: parts/options.yaml }
    discard_data: { type: bool, description: 'also delete the namespaces, volumes, PVCs and CRDs that you removed from the inventory' }
    discard_sources: { type: list, description: 'delete these removed charts or manifests with their data and all objects of their CRDs' }
    rerun_jobs: { from: parts/options.yaml }
    cluster_skip_unreachable: { from: parts/options.yaml }
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/converge.yaml
  vars:
    kube_operation: { changes: all, removes: departed, addons: true }
    kube_applies: true
    cluster_scale_prune: <%= vars.prune_nodes ?? false %>
    cluster_remove_force: <%= toBool(vars.force ?? false) %>
    kube_skip_sizes: <%= vars.kube_declared_sizes %>
