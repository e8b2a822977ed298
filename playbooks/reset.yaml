# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Wipes nodes, or removes the cluster and its data.
    Named nodes and pools are drained and removed first. Without names, it shows the cluster, and asks for its name.
    With --limit, it resets only hosts that are no longer nodes.
  tsplay_version: 0.10.0-dev
  listed: { Change nodes: 28 }
  examples:
    - tsplay reset agent-4 --rejoin
    - tsplay reset
  options:
    cluster_reset_nodes: { type: str, flag: node, value: NODE, argument: true, several: true, needs_declaration: true, asks: true, excludes: [confirm], description: 'the nodes, their hosts, or pools (the whole cluster)' }
    cluster_reset_rejoin: { type: bool, flag: rejoin, needs_declaration: true, description: 'join the nodes again, or without names create a new cluster' }
    confirm: { from: parts/options.yaml, prompted: true }
    force: { type: bool, flag: force-reset, description: 'also reset hosts that the remaining nodes need, or that belong to another cluster; with names, as --force-removal of remove-node' }
    cluster_force_drain: { from: parts/options.yaml }
    cluster_workload_timeout: { from: parts/options.yaml }
    discard_volumes: { from: parts/options.yaml }
    discard_claims: { from: parts/options.yaml }
    discard_snapshots: { from: parts/options.yaml }
    cluster_skip_unreachable: { from: parts/options.yaml }
  # Not `confirm`: a play asks for the name, so that the question also comes when the file runs as a playbook.
  plan: show
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>
    kube_reset_kind: <%= [kubeResetKind(vars.cluster_reset_nodes, vars.cluster_reset_rejoin)] %>

- import_playbook: parts/reset/cluster.yaml
  vars: { kube_reset_kind: "<%= kubeResetKind(vars.cluster_reset_nodes, vars.cluster_reset_rejoin) %>" }
  when: "['cluster', 'rebuild'].includes(kube_reset_kind)"

- import_playbook: parts/reset/nodes.yaml
  vars: { node: <%= cluster_reset_nodes %> }
  when: kube_reset_kind === 'nodes'

- import_playbook: parts/reset/rejoin.yaml
  vars: { node: <%= cluster_reset_nodes %> }
  when: kube_reset_kind === 'rejoin'
