# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Tests pods, services, names and node ports on all nodes.
    On each node, it also tests logs, exec, volumes, memory limits and the cgroup drivers. It lists the nodes with a problem, and
    always deletes its pods.
  tsplay_version: 0.10.0-dev
  listed: { Create and inspect: 15 }
  examples:
    - tsplay verify
    - tsplay verify --checks pods,names
  options:
    cluster_verify_checks: { type: list, flag: checks, choices: [pods, services, names, node-ports, logs, exec, volume, memory, cgroups], description: the checks to run (all) }
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- name: Check the limit
  hosts: "<%= vars.ansible_limit ? kube_hosts : [] %>"
  gather_facts: false
  any_errors_fatal: true
  roles: [kube_cluster]
  tasks:
    - name: Check that the limit includes a server
      fail:
        code: limit
        msg: the tests run on a server, but --limit excludes all
        remedies:
          - { text: Run it without --limit, repeat: true, limit: null }
      run_once: true
      when: "!kube_api_servers.some(host => ansible_play_hosts_all.includes(host))"

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false, kube_refuses: servers }

- name: Read the container runtimes
  hosts: <%= kube_hosts %>
  become: true
  gather_facts: false
  # The status of an unreachable node is still checked through the API.
  ignore_unreachable: true
  roles: [kube_cluster]
  tasks:
    - include_role: { name: kube_verify, tasks_from: runtime }
      when: vars.cluster_verify_checks?.includes('cgroups') ?? true

- import_playbook: parts/<%= kube_distribution %>/verify.yaml
