# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Shows the status of the cluster, and its problems.
    They include differences from the inventory. Changes nothing.
  tsplay_version: 0.10.0-dev
  listed: { Create and inspect: 13 }
  examples:
    - tsplay status
    - tsplay status --strict -o json
  options:
    strict: { type: bool, description: fail if there is a problem }
    min_days: { type: int, description: report certificates that expire within this number of days (30) }
    status_file: { type: path, description: 'also write the status to this file, as JSON' }
    bundle: { type: path, description: 'also write an archive for a bug report (.tar.gz), with settings and logs, but no secrets' }
  result: true
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false, kube_refuses: none }

- name: Show the status
  hosts: <%= kube_hosts %>
  become: true
  gather_facts: false
  # The status names the ways on, and needs no second run for a host that is down.
  vars: { tsplay_no_answer: [] }
  tasks:
    - block:
        # The survey has ignored the hosts that are down.
        - name: Gather facts
          setup: { gather_timeout: <%= cluster_facts_timeout %> }
          when: kube_own_facts === null

        - import_role: { name: kube_status }
      always:
        - include_role: { name: kube_bundle }
          vars: { kube_bundle_hosts: <%= kube_etcd_hosts %> }
          when: (vars.bundle ?? null) !== null
