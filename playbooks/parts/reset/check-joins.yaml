# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Runs the refusals of all removals and joins, and asks for their passes. It changes nothing.
  tsplay_version: 0.10.0-dev
  pass: check

- import_playbook: ../shared/kubespray.yaml

- import_playbook: ../<%= kube_distribution %>/check.yaml

- import_playbook: ../shared/request.yaml
  vars: &request
    kube_operation: { changes: joins, removes: named, reset: check, addons: false }
    cluster_remove_force: <%= toBool(vars.force ?? false) %>
    kube_skip_except: <%= vars.kube_requested_names %>

- import_playbook: ../shared/survey.yaml
  vars: { kube_configures: false, kube_refuses: servers }

- import_playbook: ../shared/skip.yaml
  vars: *request

- import_playbook: ../shared/members.yaml
  vars: *request

- name: Assume that the nodes have left
  hosts: <%= kube_hosts %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: kube_remove, tasks_from: check-host }
      when: kube_leaving_node !== null

    - name: Keep the plan of the removals
      set_fact:
        kube_removal_plan: <%= kube_plan %>
        kube_removal_request: { phases: [] }
        kube_assumed_gone: <%= kube_removal.leave.map(node => node.name) %>
        kube_returns_as_it_is: <%= kube_leaving_node?.server === kube_is_server && kube_leaving_node.addresses.includes(kube_addresses[inventory_hostname]) %>

    - import_role: { name: kube_remove, tasks_from: reset/assume }
      when: kube_leaving_node !== null

- import_playbook: ../shared/check-joins.yaml
  vars: *request

- import_playbook: check-hosts.yaml
  vars: { kube_returning_hosts: <%= kube_joining %> }

- name: Divide the plan into rounds
  hosts: <%= kube_hosts %>
  gather_facts: false
  roles: [kube_cluster]
  tasks:
    - name: Order the steps
      set_fact: { kube_earlier_plans: "<%= kube_rounds.slice(0, -1) %>", kube_plan: <%= kube_rounds.at(-1) %> }
      vars: { kube_rounds: "<%= kubePlansInRounds(kube_removal_plan, hostvars[kube_joining[0] ?? inventory_hostname].kube_plan, kube_membership) %>" }
      run_once: true

    - import_role: { name: kube_plan, tasks_from: update }

    - name: Ask for the removals and joins
      set_fact: { tsplay_passes: <%= kubeRejoinPasses(kube_membership) %> }
      when: "!ansible_check_mode"
