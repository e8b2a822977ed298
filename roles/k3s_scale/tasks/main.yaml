- name: Plan which hosts join and leave
  k3s_scale_plan:
    answers: <%= k3s_answers %>
    errors: <%= k3s_answer_errors %>
    hosts: <%= k3s_inventory_hosts %>
    groups: <%= groups %>
    server_group: <%= server_group %>
    agent_group: <%= agent_group %>
    sizes: <%= k3s_declared_sizes %>
    limit: "<%= vars.ansible_limit ? ansible_play_hosts_all : omit %>"
    pool: <%= k3s_scale_pool %>
    replicas: <%= k3s_scale_replicas %>
    prune: <%= k3s_scale_prune %>
    release: <%= k3s_version %>
    external_database: <%= k3s_external_database %>
    endpoint: <%= api_endpoint %>
  run_once: true
  register: k3s_scale

# For later plays: k3s_join, k3s_leave, k3s_stay and k3s_idle.
- name: Group the hosts by what happens to them
  group_by: { key: "k3s_<%= k3s_scale.action[inventory_hostname] %>" }
  when: k3s_scale.action[inventory_hostname] !== undefined
