# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Removes nodes, and uninstalls Kubernetes from them.
    It works for every node: the first server too, and nodes whose host is down or no longer in the inventory.
  tsplay_version: 0.10.0-dev
  listed: { Change nodes: 23 }
  examples:
    - tsplay remove-node agent-3 agent-4
  options:
    node: { type: str, value: NODE, argument: true, several: true, prompted: true, description: the name of a node or of its host; node/NAME or host/NAME if a name is ambiguous }
    cluster_force_drain: { from: parts/options.yaml }
    cluster_workload_timeout: { from: parts/options.yaml }
    force: { type: bool, flag: force-removal, description: 'continue if the drain fails, if an etcd member leaves while another is down, or if the host of a working node is unreachable' }
    discard_volumes: { from: parts/options.yaml }
    discard_claims: { from: parts/options.yaml }
    cluster_skip_unreachable: { from: parts/options.yaml }
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/converge.yaml
  vars:
    kube_operation: { changes: none, removes: named, addons: false }
    cluster_remove_force: <%= toBool(vars.force ?? false) %>
    kube_skip_except: <%= vars.kube_requested_names %>
