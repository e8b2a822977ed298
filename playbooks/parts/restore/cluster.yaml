# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Restores the datastore, and then the volumes that are missing.
  tsplay_version: 0.10.0-dev

- import_playbook: ../k3s/all-servers.yaml
  when: kube_distribution === 'k3s'

- import_playbook: options.yaml

- import_playbook: ../shared/survey.yaml
  vars: { kube_configures: false, kube_restores: true }

- import_playbook: ../shared/skip.yaml

- name: Check that no former server still works
  hosts: <%= kube_agents %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kube_cluster]
  tasks:
    - name: Ask the servers that the agent knows
      kube_former_servers: "<%= { ...kube_former_query, kubectl: kube_kubectl, data_dir: kube_data_dir, timeout: 5 * cluster_timeout_factor } %>"
      vars: { kube_former_query: "<%= kubeFormerQuery(kube_spec, kube_state, inventory_hostname, vars.k3s_lost_servers ?? [], kube_installation) %>" }
      when: kube_owner.cluster !== null

- name: Look for the directories of the volumes
  hosts: <%= kubeReadHosts(kube_nodes, hostvars) %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: kube_backup, tasks_from: volumes/check }

- import_playbook: ../<%= kube_distribution %>/restore.yaml

- import_playbook: ../shared/restored-ingress.yaml

- name: Ask for the joins and the volumes
  hosts: <%= kubeReadHosts(kube_api_servers, hostvars) %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kube_cluster]
  tasks:
    - name: Add them to the plan
      when: ansible_check_mode && kube_found_volumes.missing.length > 0
      block:
        - name: Name the joins
          kube_plan_step: { action: join, nodes: <%= kube_empty_agents %>, note: spares stay out }
          run_once: true

        - name: Name the missing volumes
          kube_plan_extras: { objects: <%= kube_found_volumes.missing %> }
          run_once: true

        - import_role: { name: kube_plan, tasks_from: update }

    - meta: end_play
      when: ansible_check_mode

    - name: Read the restored volumes
      kube_provisioned_volumes: { kubectl: <%= kube_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
      run_once: true
      until: "!kube_provisioned.failed"
      retries: <%= cluster_api_timeout %>
      delay: 1
      register: kube_provisioned

    - name: Ask for the passes
      set_fact: { tsplay_passes: "<%= kubeRestorePasses(kube_empty_agents, kube_found_volumes.held, kube_provisioned.volumes.length > 0) %>" }
      run_once: true

- import_playbook: join.yaml

- import_playbook: missing.yaml

- import_playbook: ../shared/workloads.yaml
  vars: { kube_restores: true }

- name: Prepare the question
  hosts: "<%= ansible_check_mode ? kube_servers : [] %>"
  gather_facts: false
  roles: [kube_cluster]
  tasks:
    - name: Require the name of the cluster
      set_fact: { tsplay_confirmation: <%= String(cluster_context) %> }
