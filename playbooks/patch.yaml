# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Updates packages, and reboots the hosts that need it.
    Servers come first, one at a time, then agents in batches.
    Kubernetes and the container runtime are held back. With --check, it lists the pending updates.
  tsplay_version: 0.10.0-dev
  listed: { Change nodes: 24 }
  examples:
    - tsplay patch agent-1 agent-2 --check
    - tsplay patch --batch 2
  options:
    cluster_named_nodes: { from: parts/options.yaml, description: 'the nodes to update, or their hosts (all)' }
    drain: { type: bool, flag: no-drain, description: do not drain the nodes }
    with_etcd: { type: bool, description: 'also update the separate etcd hosts, one at a time' }
    batch: { from: parts/options.yaml, description: 'how many agents are updated at once, such as 3 or 25% (cluster_agents_at_once)' }
    cluster_force_drain: { from: parts/options.yaml }
    cluster_workload_timeout: { from: parts/options.yaml }
    cluster_skip_unreachable: { from: parts/options.yaml }
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false }

- import_playbook: parts/shared/select.yaml

- import_playbook: parts/shared/skip.yaml
  vars: { kube_skip_except: <%= kubeUnselected(groups) %>, kube_skip_misses: its package updates }

- name: Find the pending updates
  hosts: "<%= [...kube_hosts, ...toBool(vars.with_etcd ?? false) ? kube_etcd_hosts : []] %>"
  become: true
  any_errors_fatal: true
  tasks:
    - import_role: { name: kube_reboot, tasks_from: patch }

- import_playbook: parts/shared/reboot.yaml
  vars: { kube_drains_by_default: <%= kube_members.length > 1 %> }
