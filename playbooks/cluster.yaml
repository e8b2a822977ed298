# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Creates or changes the cluster, but removes no node.
    A second run changes nothing. After an interruption, the same command continues.
  tsplay_version: 0.9.0-dev
  configures: true
  listed: { Single steps and special clusters: 53 }
  options:
    kubeconfig: { from: parts/options.yaml }
    discard_settings: { from: parts/options.yaml }
    discard_snapshots: { from: parts/options.yaml }
    discard_volumes: { from: parts/options.yaml, description: let a reinstalled host replace a node that had volumes }
    discard_data: { type: bool, description: accept the loss of your objects with a disabled component of k3s }
    cluster_force_drain: { from: parts/options.yaml }
    cluster_skip_unreachable: { from: parts/options.yaml }
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- name: Translate an inventory of kubespray
  import_playbook: parts/shared/kubespray.yaml

- name: Check the inventory
  import_playbook: parts/<%= kube_distribution %>/check.yaml

- name: Check your own CAs
  import_playbook: parts/shared/own-cas.yaml

- name: Read the hosts and the API
  import_playbook: parts/shared/survey.yaml

- name: Leave out unreachable agents, with --skip-unreachable
  import_playbook: parts/shared/skip.yaml

- name: Warn of certificates that expire soon
  import_playbook: parts/shared/expiry.yaml

- name: Prepare the hosts, with their runtime, cgroup driver and firewall
  import_playbook: parts/<%= kube_distribution %>/prepare.yaml
  vars: { kubeadm_mode: cluster }

- name: Set up the virtual address of the API
  import_playbook: parts/shared/api-vip.yaml

- name: Create, join, restart and upgrade the nodes, and apply the add-ons
  import_playbook: parts/<%= kube_distribution %>/cluster.yaml

- name: Scale CoreDNS
  import_playbook: parts/shared/dns.yaml

- name: Fail for the charts that are not installed
  import_playbook: parts/shared/failures.yaml
