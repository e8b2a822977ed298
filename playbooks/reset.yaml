# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Removes the cluster from its hosts, including its data.
    It shows the cluster, its hosts and its volumes, and asks for the name of the cluster.
    With --limit, it resets only hosts that are no longer nodes: run tsplay remove-node first.
  tsplay_version: 0.9.0-dev
  listed: { Change nodes: 28 }
  options:
    confirm: { from: parts/options.yaml, prompted: true }
    force: { type: bool, flag: force-reset, description: 'also reset hosts that the remaining nodes need, or that belong to another cluster' }
  # Not `confirm`: the second play asks, so that the question also comes when the file runs as a playbook.
  plan: show
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- name: List the hosts and their clusters
  hosts: <%= kube_hosts %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars: { kube_configures: false, k3s_reset_force: <%= vars.force ?? false %>, kube_reset_force: <%= k3s_reset_force %> }
  # A harmful reset is refused here, before the question.
  tasks:
    - import_role: { name: kube_cluster, tasks_from: ownership }

    - import_role: { name: kube_remove, tasks_from: reset }

    - name: Show the installations that the reset removes
      debug: { msg: "<%= ['cluster: ' + cluster_context, ...kube_reset_report.found, ...kube_reset_etcd, ...kube_reset_volumes] %>" }
      vars: { kube_reset_etcd: "<%= kube_etcd_hosts.length > 0 ? ['its etcd: ' + kube_etcd_hosts.join(', ')] : [] %>" }
      run_once: true

- name: Confirm the removal
  hosts: <%= kube_hosts %>
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars_prompt:
    - name: typed_name
      prompt: |-
        This removes the cluster and all its data. In scripts, add <%= tsplayOption('confirm', 'NAME') %>.
        Type the name of the cluster to continue
      private: false
      deferred: true
      when: vars.confirm === undefined && !ansible_check_mode
  roles: [kube_cluster]
  tasks:
    - name: Check the name of the cluster
      assert:
        code: not-confirmed
        that: (vars.confirm ?? vars.typed_name) === cluster_context
        fail_msg: the answer is not the name of the cluster. Nothing was changed. Its name is <%= cluster_context %>
      run_once: true
      when: vars.confirm !== undefined || !ansible_check_mode

- import_playbook: parts/<%= kube_distribution %>/reset.yaml

- name: List the data that was not deleted
  hosts: <%= kube_hosts %>
  gather_facts: false
  tasks:
    - import_role: { name: kube_cluster, tasks_from: ownership/remaining-data }

    - name: Say which hosts were reset
      set_summary:
        title: Incomplete reset
        lines:
          - <%= kube_distribution %> and its data were removed from <%= ansible_play_hosts.join(', ') %>.
          - "Not reset: <%= kube_not_reset.join(', ') %>."
      vars: { kube_not_reset: <%= ansible_play_hosts_all.filter(host => !ansible_play_hosts.includes(host)) %> }
      when: "!ansible_check_mode && kube_not_reset.length > 0"
