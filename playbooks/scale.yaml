# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Adds and removes nodes, or resizes a pool of agents.
    Nodes that are Ready are not restarted. The hosts beyond --replicas stay spares until it is raised.
    Without options, it adds new hosts and applies cluster_pool_sizes.
  tsplay_version: 0.10.0-dev
  configures: true
  listed: { Change nodes: 21 }
  examples:
    - tsplay scale --pool gpu --replicas 2
  options:
    pool: { type: str, value: GROUP, description: the group of agents to resize }
    replicas: { type: int, description: the number of nodes of the pool; the last hosts without volumes leave first }
    prune: { type: bool, abbreviates: true, description: also remove nodes that are not in the inventory }
    cluster_force_drain: { from: parts/options.yaml }
    cluster_workload_timeout: { from: parts/options.yaml }
    force: { type: bool, flag: force-removal, description: 'also continue if the host of a working node is unreachable, or with a weakened etcd' }
    discard_settings: { from: parts/options.yaml }
    discard_snapshots: { from: parts/options.yaml }
    discard_volumes: { from: parts/options.yaml }
    discard_claims: { from: parts/options.yaml }
    cluster_skip_unreachable: { from: parts/options.yaml }
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/converge.yaml
  vars:
    kube_operation: { changes: joins, removes: surplus, addons: false }
    cluster_scale_pool: <%= vars.pool ?? null %>
    cluster_scale_replicas: <%= vars.replicas ?? null %>
    cluster_scale_prune: <%= vars.prune ?? false %>
    cluster_remove_force: <%= toBool(vars.force ?? false) %>
    kube_skip_sizes: "<%= [...vars.kube_declared_sizes, ...vars.replicas === undefined ? [] : [{ pool: vars.pool, size: vars.replicas }]] %>"
