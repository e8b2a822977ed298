# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Upgrades every node to another version.
    Set that version in the inventory too.
    Of the other settings in the inventory, it applies only those that the version needs.
    Servers come first, one at a time, then agents in batches (cluster_agents_at_once). Before the first change, everything is checked, and
    a snapshot is saved. After a failure or an interruption, the same command continues.
  listed: { Change nodes: 20 }
  examples:
    - tsplay upgrade v1.37.1
  options:
    k3s_version: { type: version, build: k3s1, argument: true, description: the k3s version (as in the inventory) }
    kubeadm_version: { type: version, argument: true, description: the Kubernetes version with kubeadm (as in the inventory) }
    discard_settings: { type: bool, description: accept the loss of node settings that tsplay did not write }
    cluster_force_drain: { type: bool, flag: force-drain, description: continue if a drain fails or takes too long }
    cluster_skip_unreachable: { type: bool, flag: skip-unreachable, description: continue without agents that do not respond }
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- import_playbook: parts/<%= kube_distribution %>/check.yaml

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false }

- import_playbook: parts/shared/skip.yaml

- import_playbook: parts/<%= kube_distribution %>/upgrade.yaml

- name: Compare the version with the inventory
  hosts: <%= kube_hosts %>
  gather_facts: false
  roles: [kube_distribution]
  tasks:
    - name: Say what to set in the inventory
      kube_version_advice: { setting: <%= kube_distribution %>_version }
