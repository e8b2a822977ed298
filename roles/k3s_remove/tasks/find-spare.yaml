- import_tasks: query-nodes.yaml

- name: Look for k3s on the hosts, because no server answers
  stat: { path: <%= k3s_config_dir %>/config.yaml }
  ignore_unreachable: true
  when: k3s_answers.length === 0
  register: k3s_pool_config

- name: Choose the spare hosts
  k3s_spare_hosts:
    answers: <%= k3s_answers %>
    hosts: <%= k3s_inventory_hosts %>
    groups: <%= groups %>
    sizes: <%= k3s_declared_sizes %>
    installed: <%= k3sInstalledHosts({ k3s_nodes, hostvars }) %>
  run_once: true
  register: k3s_pools

# Not group_by: --limit may exclude them.
- name: Leave the spare hosts out
  add_host: { name: <%= item %>, groups: k3s_spare }
  loop: <%= k3s_pools.spare %>
  changed_when: false
