# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Ends a repair with the workloads that are not back.
  tsplay_version: 0.10.0-dev

- name: Look for workloads that are not back
  hosts: "<%= ansible_check_mode ? [] : kubeRepairedCluster(kube_nodes, hostvars, vars.kube_restores === true) %>"
  become: true
  gather_facts: false
  ignore_unreachable: true
  roles: [kube_cluster]
  tasks:
    - include_role: { name: kube_cluster, tasks_from: survey/api }

    - meta: end_play
      when: kube_api_host === null

    - name: List the pods
      kube_workloads: { kubectl: "<%= hostvars[kube_api_host].kube_kubectl %>", timeout: <%= 10 * cluster_timeout_factor %> }
      delegate_to: <%= kube_api_host %>
      run_once: true
      register: kube_workloads

    - include_role: { name: kube_cluster, tasks_from: volumes/awaited }
      vars: { kube_volumes_host: <%= kube_api_host %>, kube_awaited_claims: <%= kubeAwaitedClaims(kube_workloads.items) %> }
      when: kubeAwaitedClaims(kube_workloads.items).length > 0

    - name: Show the workloads that are not back
      set_summary:
        title: Not running yet
        lines: "<%= [...kubeMissingPods(kube_workloads.items), ...kube_lost_claims, `To check again, run ${tsplayCommand('status')}`] %>"
      vars: { kube_lost_claims: "<%= kubeLostClaims(ansible_play_hosts, hostvars, kubeAwaitedClaims(kube_workloads.items), vars.kube_awaited_volumes) %>" }
      run_once: true
      when: kubeMissingPods(kube_workloads.items).length > 0
