# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Reboots the servers one at a time, then the agents in batches.
    A server reboots only while all other etcd members work. After a failure or an interruption, the same command continues.
  options:
    drain: 'true: drain each node first'
    batch: number or percentage of agents to reboot at the same time (25%)
    min_uptime: skip hosts that have been up for fewer seconds
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- import_playbook: parts/shared/pools.yaml

- import_playbook: parts/shared/ownership.yaml
  vars: { kube_configures: false }

- import_playbook: parts/<%= kube_distribution %>/reboot.yaml
