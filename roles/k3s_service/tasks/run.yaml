# Checked only for new nodes: a node that has joined before can start without the endpoint.
- name: Check that the join endpoint is reachable
  wait_for:
    host: <%= k3s_joined_at[0] %>
    port: <%= k3s_joined_at[1] %>
    timeout: <%= k3s_endpoint_timeout %>
    msg: >-
      nothing answers at <%= k3s_joined_at.join(':') %>, where <%= inventory_hostname %> joins the cluster, so its k3s was not started.
      If this is api_endpoint (<%= api_endpoint %>), start the load balancer or the virtual address first, or remove api_endpoint:
      nodes then join through the first server. If this is a server, check that k3s runs there and that no firewall blocks the port
  when: k3s_joined_at !== null && k3s_state.loaded_digest === null && !ansible_check_mode

- include_role: { name: kube_node, tasks_from: before }
  vars: { cluster_node_action: "<%= k3s_changes_release ? 'upgrade' : 'restart' %>" }
  when: cluster_before_node !== null && k3s_needs_start && facts.k3s.service === 'active' && !vars.kube_drained_before

- include_tasks: restart.yaml
  when: k3s_needs_start

# The possible restart stays in the plan if the decision depends on a change that check mode has not applied.
- name: Plan a possible restart
  kube_plan_step: { action: unknown }
  when: ansible_check_mode

- name: Plan the start or restart
  kube_plan_step: "<%= { ...k3s_planned_step, decides: true } %>"
  when: ansible_check_mode

# An earlier run started k3s, but was interrupted or timed out before the node became Ready.
- name: Finish an interrupted start
  when: "!k3s_needs_start && !k3s_state.ready"
  block:
    - import_tasks: ready.yaml
  rescue:
    - import_tasks: failed.yaml

- include_role: { name: kube_node, tasks_from: after }
  vars: { cluster_node_action: "<%= k3s_changes_release ? 'upgrade' : 'restart' %>" }
  when: cluster_after_node !== null && facts.k3s.role !== null && (k3s_needs_start || !k3s_state.ready)
