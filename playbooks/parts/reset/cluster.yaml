# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Removes the whole cluster, and creates a new one on request.
  tsplay_version: 0.10.0-dev

- import_playbook: ../shared/kubespray.yaml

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

    - name: Ask for the check and the creation of the new cluster
      set_fact: { tsplay_passes: "<%= [{ name: 'check' }, ...ansible_check_mode ? [] : [{ name: 'create' }]] %>" }
      when: kube_reset_kind === 'rebuild'

    - name: Add the new cluster to the plan
      when: [kube_reset_kind === 'rebuild', ansible_check_mode]
      block:
        - name: Record the step
          kube_plan_step: { action: "<%= inventory_hostname === kube_servers[0] ? 'create' : 'join' %>" }

        - import_role: { name: kube_plan, tasks_from: update }

- import_playbook: check-creation.yaml
  when: kube_reset_kind === 'rebuild'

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

- import_playbook: ../<%= kube_distribution %>/reset.yaml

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

- import_playbook: create.yaml
  when: kube_reset_kind === 'rebuild'
