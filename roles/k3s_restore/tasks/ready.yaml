# The restored data has the node's status from the time of the snapshot, so wait for a fresh status.
- include_role: { name: k3s_power, tasks_from: ready.yaml }
  vars:
    k3s_ready_since: <%= vars.k3s_started?.began ?? Number(vars.k3s_restore_started_at ?? facts.time.epoch) %>
    k3s_ready_release: "<%= k3s_restore_changes_release ? k3s_restore_release : null %>"
    k3s_answering_api_host: <%= k3s_restore_api_host %>
