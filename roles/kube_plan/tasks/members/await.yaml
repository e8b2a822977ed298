# These nodes must leave before the joins, but they stay Ready for a while after their hosts have gone down.
- name: Refuse before the wait
  when: "!kube_discards.discardVolumes"
  block:
    - include_role: { name: kube_cluster, tasks_from: volumes }
      vars: { kube_volumes_host: <%= kube_api_host %> }

    - name: Check that the repair loses no volume
      kube_refuse:
        problems: "<%= kubeRepairLosses(kube_spec, { ...kube_state, volumes: kube_volume_list.volumes }, kubeFirstLeaving(kube_membership, kube_blocking_nodes), kube_discards.discardClaims) %>"
        outcome: Nothing was changed
      run_once: true

- name: Wait until the former nodes stop reporting
  kube_silent_nodes: { nodes: <%= kube_blocking_nodes %>, kubectl: <%= kube_kubectl %>, timeout: <%= vars.cluster_not_ready_timeout ?? 90 * cluster_timeout_factor %> }
  delegate_to: <%= kube_api_host %>
  run_once: true

- include_role: { name: kube_cluster, tasks_from: survey/api }

- import_tasks: choose.yaml
