# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Adds and removes nodes, or resizes a pool of agents.
    Nodes that are Ready are not restarted. Without options, it adds new hosts and applies cluster_pool_sizes.
  tsplay_version: 0.9.0-dev
  configures: true
  listed: { Change nodes: 21 }
  examples:
    - tsplay scale --pool gpu --replicas 2
  options:
    pool: { type: str, value: GROUP, description: the group of agents to resize }
    replicas: { type: int, description: the number of nodes of the pool; the last hosts without volumes leave first }
    prune: { type: bool, abbreviates: true, description: also remove nodes that are not in the inventory }
    cluster_force_drain: { from: parts/options.yaml }
    force: { type: bool, flag: force-removal, description: 'also continue if the host of a working node is unreachable, or with a weakened etcd' }
    discard_settings: { from: parts/options.yaml }
    discard_volumes: { from: parts/options.yaml }
    cluster_skip_unreachable: { from: parts/options.yaml }
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- name: Translate an inventory of kubespray
  import_playbook: parts/shared/kubespray.yaml

- name: Check the options
  import_playbook: parts/shared/scale-options.yaml
  vars: &request
    cluster_scale_pool: <%= vars.pool ?? null %>
    cluster_scale_replicas: <%= vars.replicas ?? null %>
    cluster_scale_prune: <%= vars.prune ?? false %>
    cluster_remove_force: <%= toBool(vars.force ?? false) %>

- name: Read the hosts and the API
  import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false, kube_refuses: servers }

- name: Leave out unreachable agents, with --skip-unreachable
  import_playbook: parts/shared/skip.yaml
  vars: { kube_skip_sizes: "<%= [...kube_declared_sizes, ...vars.replicas === undefined ? [] : [{ pool: vars.pool, size: vars.replicas }]] %>" }
  when: vars.kube_replacement === undefined

- name: Choose the hosts that join and leave
  import_playbook: parts/shared/scale-choose.yaml
  vars: *request

- name: Check the joining hosts
  import_playbook: parts/shared/scale-preflight.yaml

- name: Plan the joins
  import_playbook: parts/<%= kube_distribution %>/scale-plan.yaml

- name: Prepare the joining hosts
  import_playbook: parts/shared/scale-prepare.yaml

- name: Drain, remove and wipe the nodes that leave
  import_playbook: parts/shared/leave.yaml
  vars: *request

- name: Join the hosts
  import_playbook: parts/<%= kube_distribution %>/scale-join.yaml

- name: Label the nodes, and check the pod network
  import_playbook: parts/shared/scale-finish.yaml

- name: Show the result
  import_playbook: parts/shared/scale-result.yaml
  vars: *request

- name: Scale CoreDNS
  import_playbook: parts/shared/dns.yaml
