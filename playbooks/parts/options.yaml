# yaml-language-server: $schema=../.schemas/playbook.schema.json
- part: Declares the options that several playbooks share.
  options:
    cluster_skip_unreachable: { type: bool, flag: skip-unreachable, description: continue without agents that do not respond }
    cluster_force_drain: { type: bool, flag: force-drain, description: continue if a drain fails or takes too long }
    cluster_workload_timeout: { type: int, flag: workload-wait, value: SECONDS, description: 'how long to wait for the workloads of a node; 0 skips that (300)' }
    cluster_named_nodes: { type: str, flag: node, value: NODE, argument: true, several: true, needs_declaration: true, description: 'the nodes, or their hosts (all)' }
    batch: { type: amount, description: 'how many agents restart at once, such as 3 or 25% (cluster_agents_at_once)' }
    discard_settings: { type: bool, description: accept the loss of node settings that tsplay did not write }
    discard_snapshots: { type: bool, description: let k3s prune the snapshots of another cluster in its S3 folder }
    discard_volumes: { type: bool, description: 'move no volume, and accept the loss of those on the nodes that leave' }
    discard_claims: { type: list, flag: discard-volume, value: NAMESPACE/PVC, description: accept the loss of only these volumes }
    rerun_jobs: { type: list, description: 'run these finished Jobs of manifests again, each as NAMESPACE/NAME' }
    backup_dir: { type: path, value: DIR, description: directory for backups (backups/ next to the inventory) }
    kubeconfig: { type: path, description: also add the cluster to this kubeconfig }
    confirm: { type: str, description: 'the name of the cluster, instead of the question' }
    k3s_version: { type: version, build: k3s1, argument: true, description: the k3s version (as in the inventory) }
    kubeadm_version: { type: version, argument: true, description: the Kubernetes version with kubeadm (as in the inventory) }
