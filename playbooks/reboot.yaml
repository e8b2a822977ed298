# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Reboots servers one at a time, then agents in batches.
    A server reboots only while all other etcd members work. After a failure or an interruption, the same command continues.
  options:
    drain: 'true: drain each node first'
    with_etcd: 'true: also reboot the separate etcd hosts, one at a time'
    batch: the most agents to reboot at the same time, as a number or percentage (cluster_agents_at_once)
    min_uptime: skip hosts that have been up for fewer seconds
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false }

- import_playbook: parts/shared/reboot.yaml
