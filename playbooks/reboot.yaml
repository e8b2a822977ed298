# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Reboots servers one at a time, then agents in batches.
    A server reboots only while all other etcd members work. After a failure or an interruption, the same command continues.
  tsplay_version: 0.10.0-dev
  listed: { Change nodes: 25 }
  examples:
    - tsplay reboot agent-1 agent-2 --drain
    - tsplay reboot --batch 25%
  options:
    cluster_named_nodes: { from: parts/options.yaml, description: 'the nodes to reboot, or their hosts (all)' }
    drain: { type: bool, description: drain each node first }
    cluster_force_drain: { from: parts/options.yaml, description: 'drain, and continue if that fails or takes too long' }
    cluster_workload_timeout: { from: parts/options.yaml }
    with_etcd: { type: bool, description: 'also reboot the separate etcd hosts, one at a time' }
    batch: { from: parts/options.yaml, description: 'how many agents reboot at once, such as 3 or 25% (cluster_agents_at_once)' }
    min_uptime: { type: int, value: SECONDS, description: skip hosts that have been up for a shorter time }
    cluster_skip_unreachable: { from: parts/options.yaml }
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false }

- import_playbook: parts/shared/select.yaml

- import_playbook: parts/shared/skip.yaml
  vars: { kube_skip_except: <%= kubeUnselected(groups) %>, kube_skip_misses: its reboot }

- import_playbook: parts/shared/reboot.yaml
