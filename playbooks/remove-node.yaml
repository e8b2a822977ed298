# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Removes nodes, and uninstalls Kubernetes from them.
    It works for every node: the first server too, and nodes whose host is down or no longer in the inventory.
  tsplay_version: 0.9.0-dev
  listed: { Change nodes: 23 }
  examples:
    - tsplay remove-node agent-3 agent-4
  options:
    node: { type: str, value: NODE, argument: true, several: true, prompted: true, description: the name of a node or of its host; node/NAME or host/NAME if a name is ambiguous }
    cluster_force_drain: { from: parts/options.yaml }
    force: { type: bool, flag: force-removal, description: 'continue if the drain fails, if an etcd member leaves while another is down, or if the host of a working node is unreachable' }
    discard_volumes: { from: parts/options.yaml, description: accept the loss of the volumes on the nodes }
    cluster_skip_unreachable: { from: parts/options.yaml }
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false, kube_refuses: servers }

- name: Plan the removal
  hosts: <%= kube_hosts %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_prompt:
    - name: node
      prompt: Name of the node to remove
      private: false
      when: vars.node === undefined
  tasks:
    - name: Set the removal options
      set_fact:
        cluster_remove_names: <%= kubeNodeNames(vars.node) %>
        cluster_remove_force: <%= toBool(vars.force ?? false) %>

    - include_role: { name: kube_cluster, tasks_from: skip }
      vars: { kube_skip_except: <%= cluster_remove_names %> }
      when: kubeSilentHosts(kube_agents, hostvars).length > 0

    - import_role: { name: kube_remove, tasks_from: plan }

    - name: Check that the limit includes the hosts to remove
      fail:
        code: limit
        msg: "--limit excludes <%= kube_excluded.map(node => node.host).join(', ') %>, so it would join again. Nothing was changed"
        remedies:
          - { text: Run it without --limit, repeat: true, limit: null }
      run_once: true
      vars:
        kube_excluded: <%= kube_removal.leave.filter(node => node.ready && node.host !== null && !ansible_play_hosts_all.includes(node.host)) %>
      when: kube_excluded.length > 0

    # Creates the groups kube_leave and kube_stay for the plays below.
    - import_role: { name: kube_remove, tasks_from: group-hosts }

    - import_role: { name: kube_cluster, tasks_from: ownership/require }
      when: kube_staying.includes(inventory_hostname)

- import_playbook: parts/shared/removal.yaml

- name: Show the result
  hosts: <%= kube_hosts %>
  become: true
  gather_facts: false
  tasks:
    - import_role: { name: kube_remove, tasks_from: report }

- import_playbook: parts/shared/dns.yaml

- import_playbook: parts/shared/workloads.yaml
