# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Creates or changes the cluster, but removes no node.
    A second run changes nothing. After an interruption, the same command continues.
  options:
    kubeconfig: also add the cluster to this kubeconfig of the controller
    discard_settings: 'true: accept that settings of a node that tsplay did not configure are lost'
    discard_volumes: 'true: let a reinstalled host replace a node that had volumes'
    discard_data: 'true: accept the loss of your objects with a disabled component of k3s'
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- import_playbook: parts/<%= kube_distribution %>/check.yaml

- import_playbook: parts/shared/own-cas.yaml

- import_playbook: parts/shared/survey.yaml

- import_playbook: parts/<%= kube_distribution %>/prepare.yaml
  vars: { kubeadm_mode: cluster }

- import_playbook: parts/shared/api-vip.yaml

- import_playbook: parts/<%= kube_distribution %>/cluster.yaml

- import_playbook: parts/shared/dns.yaml
