# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Upgrades every node to another release.
    The only setting that it applies is one of the inventory that the release needs.
    Servers come first, one at a time, then agents in batches (cluster_agents_at_once). Before the first change, everything is checked, and
    a snapshot is saved. After a failure or an interruption, the same command continues.
  options:
    k3s_version: the release of k3s, such as v1.37.1+k3s1
    kubeadm_version: the release of Kubernetes with kubeadm, such as v1.37.1
    discard_settings: 'true: accept that settings of a node that tsplay did not configure are lost'
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- import_playbook: parts/<%= kube_distribution %>/check.yaml

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false }

- import_playbook: parts/<%= kube_distribution %>/upgrade.yaml
