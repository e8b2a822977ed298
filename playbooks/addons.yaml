# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Applies manifests, charts, namespaces, labels and taints.
    Objects of earlier runs that the inventory no longer contains are deleted. tsplay cluster does the same at its end.
  tsplay_version: 0.9.0-dev
  configures: true
  listed: { Single steps and special clusters: 54 }
  options:
    rerun_jobs: { from: parts/options.yaml }
    cluster_skip_unreachable: { from: parts/options.yaml }
  plan: ask
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false }

- import_playbook: parts/shared/skip.yaml

- import_playbook: parts/<%= kube_distribution %>/addons.yaml

- import_playbook: parts/shared/dns.yaml

- name: Show the plan
  hosts: "<%= ansible_check_mode ? kube_hosts : [] %>"
  gather_facts: false
  tasks:
    - import_role: { name: kube_plan, tasks_from: make }
      vars: { kube_request: { batch: 0, phases: ["<%= kubeMarksPhase(kube_spec, kube_state, ansible_play_hosts) %>"] } }
