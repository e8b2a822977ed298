# Derived variables. Do not override them.
k3s_rootless_probe_fields: <%= (vars.k3s_rootless_probe?.stdout_lines ?? []).map(line => line.split(' ')) %>
k3s_rootless_uid: <%= k3s_rootless_probe_fields.find(([kind]) => kind === 'uid')?.[1] ?? null %>
k3s_rootless_home: <%= k3s_rootless_probe_fields.find(([kind]) => kind === 'home')?.slice(1).join(' ') ?? '' %>
# The delegated cgroup controllers. Null until a service of the user is running.
k3s_rootless_controllers: <%= k3s_rootless_probe_fields.find(([kind]) => kind === 'controllers')?.slice(1) ?? null %>
# Whether lingering is enabled. Without it, the user has no systemd instance to query.
k3s_rootless_lingers: <%= k3s_rootless_probe_fields.some(([kind]) => kind === 'linger') %>
# The controllers that the kubelet needs to limit pods, but that are not delegated yet.
k3s_rootless_undelegated: <%= ['cpu', 'cpuset', 'memory', 'pids'].filter(name => !(k3s_rootless_controllers ?? []).includes(name)) %>

k3s_rootless_problems: >-
  <%= k3sRootlessProblems({
    k3s_rootless_uid, k3s_rootless_user, inventory_hostname, k3s_nodes, facts, k3s_rootless_probe_fields, k3s_rootless_args, k3s_binary_path
  }) %>

k3s_rootless_argv: "<%= ['--rootless', '--snapshotter=fuse-overlayfs', ...k3s_rootless_args.trim().split(/\\s+/).filter(word => word !== '')] %>"
# Passed to k3s explicitly, because the default config directory, /etc/rancher/k3s, belongs to root.
k3s_rootless_config: >-
  <%= combine(k3s_token_given ? { token: String(token) } : {}, k3s_user_server_config) %>
k3s_rootless_kubectl: <%= k3s_binary_path %> kubectl
