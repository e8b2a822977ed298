# Servers of this run whose k3s is active; with --limit there may be none.
k3s_status_running: >-
  <%= k3s_servers.filter(host => /^state active$/m.test(hostvars[host].k3s_look?.stdout ?? '')) %>
k3s_status_first: <%= k3s_status_running[0] ?? null %>
# The server that answered, and its answer.
k3s_status_answers: <%= k3sStatusAnswers({ k3s_status_running, hostvars }) %>
k3s_status_answered: <%= k3s_status_answers[0]?.host ?? null %>
k3s_status_said: <%= k3s_status_answers[0]?.text ?? null %>
# Whether this host runs a registered kubelet.
k3s_status_is_node: <%= k3sStatusIsNode({ k3s_look, k3s_status_said, k3s_node_name }) %>

# The argument `hosts` of the module k3s_status.
k3s_status_hosts: <%= k3sStatusHosts({ k3s_nodes, ansible_play_hosts_all, hostvars, k3s_status_silent, k3s_servers }) %>
k3s_status_host:
  host: <%= inventory_hostname %>
  server: <%= k3s_is_server %>
  look: <%= k3s_look.stdout %>
  node_name: <%= k3s_settings['node-name'] ?? null %>
  is_node: <%= k3s_is_node %>
  digests: <%= (vars.k3s_loaded?.stdout_lines ?? []).slice(0, 2) %>
  wanted: <%= k3s_version %>
  runtime: <%= container_runtime %>
  cgroups: <%= vars.cgroup_effective ?? {} %>
k3s_status_silent: { look: null, node_name: null, is_node: false, digests: [], wanted: null, runtime: '-', cgroups: {} }
