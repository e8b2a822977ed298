# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Replaces old nodes of a pool with its other hosts.
    The pool never has fewer Ready nodes than its size. After an interruption, the same command continues.
  tsplay_version: 0.10.0-dev
  configures: true
  listed: { Change nodes: 22 }
  examples:
    - tsplay replace --pool gpu --old gpu-1,gpu-2
  options:
    pool: { type: str, value: GROUP, description: the group of agents }
    old: { type: list, value: HOSTS, description: the hosts or groups to replace; they may be down }
    replicas: { type: int, description: the size of a pool that has none in cluster_pool_sizes }
    cluster_force_drain: { from: parts/options.yaml }
    cluster_workload_timeout: { from: parts/options.yaml }
    force: { type: bool, flag: force-removal, description: 'also continue if the host of a working node is unreachable' }
    discard_volumes: { from: parts/options.yaml }
    discard_claims: { from: parts/options.yaml }
    cluster_skip_unreachable: { from: parts/options.yaml }
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/converge.yaml
  vars:
    kube_operation: { changes: joins, removes: old, addons: false }
    cluster_scale_pool: <%= vars.pool ?? null %>
    cluster_scale_replicas: <%= vars.replicas ?? null %>
    cluster_scale_old: <%= String(vars.old ?? '').split(/[\s,]+/).filter(name => name !== '') %>
    cluster_scale_prune: false
    cluster_remove_force: <%= toBool(vars.force ?? false) %>
    kube_skip_except: <%= cluster_scale_old.flatMap(name => groups[name] ?? name) %>
