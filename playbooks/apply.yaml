# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Makes the cluster match the inventory.
    It also removes the labels, taints and objects that you removed from the inventory.
  tsplay_version: 0.9.0-dev
  configures: true
  listed: { Create and inspect: 12 }
  examples:
    - tsplay apply
    - tsplay apply --prune
  options:
    prune_nodes: { type: bool, flag: prune, abbreviates: true, description: also remove the nodes that you removed from the inventory }
    kubeconfig: { from: parts/options.yaml }
    cluster_force_drain: { from: parts/options.yaml }
    force: { type: bool, flag: force-changes, description: 'continue after a slow drain or with a weakened etcd; with kubeadm, also drop edits of the static pods' }
    discard_settings: { from: parts/options.yaml }
    discard_snapshots: { from: parts/options.yaml }
    discard_volumes: { from: parts/options.yaml, description: accept the loss of the volumes on nodes that leave or were reinstalled }
    discard_data: { type: bool, description: 'also delete the namespaces, volumes, PVCs and CRDs that you removed from the inventory' }
    discard_sources: { type: list, description: 'delete these removed charts or manifests with their data and all objects of their CRDs' }
    rerun_jobs: { from: parts/options.yaml }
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
  vars: { kube_skip_sizes: <%= kube_declared_sizes %> }

- name: Remove the nodes that left the inventory and are down
  import_playbook: parts/shared/prune-first.yaml

- name: Warn of certificates that expire soon
  import_playbook: parts/shared/expiry.yaml

- name: Prepare the hosts, with their runtime, cgroup driver and firewall
  import_playbook: parts/<%= kube_distribution %>/prepare.yaml
  vars: { kubeadm_mode: cluster }

- name: Set up the virtual address of the API
  import_playbook: parts/shared/api-vip.yaml

- name: Create, join, restart and upgrade the nodes, and apply the add-ons
  import_playbook: parts/<%= kube_distribution %>/cluster.yaml

# Working nodes leave last, so that their pods can move to those that have joined.
- name: Remove the working nodes that left the inventory
  import_playbook: parts/shared/prune-last.yaml

- name: Scale CoreDNS
  import_playbook: parts/shared/dns.yaml

- name: Show the result
  import_playbook: parts/shared/apply-result.yaml

- name: Show the workloads that are not back after a repair
  import_playbook: parts/shared/workloads.yaml

- name: Fail for the charts that are not installed
  import_playbook: parts/shared/failures.yaml
