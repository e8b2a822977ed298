# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Replaces old nodes of a pool with its other hosts.
    The pool never has fewer Ready nodes than its size. After an interruption, the same command continues.
  tsplay_version: 0.9.0-dev
  configures: true
  listed: { Change nodes: 22 }
  examples:
    - tsplay replace --pool gpu --old gpu-1,gpu-2
  options:
    pool: { type: str, value: GROUP, description: the group of agents }
    old: { type: list, value: HOSTS, description: the hosts or groups to replace; they may be down }
    replicas: { type: int, description: the size of a pool that has none in cluster_pool_sizes }
    cluster_force_drain: { from: parts/options.yaml }
    force: { type: bool, flag: force-removal, description: 'also continue if the host of a working node is unreachable' }
    discard_volumes: { from: parts/options.yaml }
    cluster_skip_unreachable: { from: parts/options.yaml }
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- name: Check the options
  hosts: <%= kube_hosts %>
  gather_facts: false
  any_errors_fatal: true
  vars: &request
    cluster_scale_pool: <%= vars.pool ?? null %>
    cluster_scale_replicas: <%= vars.replicas ?? null %>
    cluster_scale_old: <%= String(vars.old ?? '').split(/[\s,]+/).filter(name => name !== '') %>
    cluster_remove_force: <%= toBool(vars.force ?? false) %>
  tasks:
    - import_role: { name: kube_remove, tasks_from: scale/check-replacement }

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false, kube_refuses: servers }

- import_playbook: parts/shared/skip.yaml
  vars: { kube_skip_except: '<%= String(vars.old).split(/[\s,]+/).flatMap(name => groups[name] ?? name) %>' }

- name: Plan the replacement
  hosts: <%= kube_hosts %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars: *request
  tasks:
    - import_role: { name: kube_remove, tasks_from: scale/plan-replacement }

    - import_role: { name: kube_remove, tasks_from: check-host }
      when: kube_leaving_node !== null

# Given the plan above, scale.yaml joins the new nodes and removes no node of the pool.
- import_playbook: scale.yaml

- name: Plan the removal of the old nodes
  hosts: <%= kube_hosts %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars: *request
  tasks:
    - import_role: { name: kube_remove, tasks_from: scale/plan-replacement }

    - import_role: { name: kube_remove, tasks_from: group-hosts }

    # Looks again, because scale.yaml has wiped the leftovers.
    - import_role: { name: kube_remove, tasks_from: scale/find-leftovers }

- import_playbook: parts/shared/removal.yaml
  vars: *request

- name: Show the result of the replacement
  hosts: <%= kube_hosts %>
  become: true
  gather_facts: false
  tasks:
    - import_role: { name: kube_remove, tasks_from: report }

- import_playbook: parts/shared/dns.yaml
