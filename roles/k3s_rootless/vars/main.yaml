# Derived: nothing here is meant to be set by people.
k3s_rootless_seen: <%= (vars.k3s_rootless_look?.stdout_lines ?? []).map(line => line.split(' ')) %>
k3s_rootless_uid: <%= k3s_rootless_seen.find(([kind]) => kind === 'uid')?.[1] ?? null %>
k3s_rootless_home: <%= k3s_rootless_seen.find(([kind]) => kind === 'home')?.slice(1).join(' ') ?? '' %>
# Null: no service of the user runs yet that would show it.
k3s_rootless_controllers: <%= k3s_rootless_seen.find(([kind]) => kind === 'controllers')?.slice(1) ?? null %>
# Until then the user has no systemd that could be asked.
k3s_rootless_lingers: <%= k3s_rootless_seen.some(([kind]) => kind === 'linger') %>
# What kubelet limits pods by.
k3s_rootless_undelegated: <%= ['cpu', 'cpuset', 'memory', 'pids'].filter(name => !(k3s_rootless_controllers ?? []).includes(name)) %>

k3s_rootless_problems: >-
  <%= k3sRootlessProblems({
    k3s_rootless_uid, k3s_rootless_user, inventory_hostname, k3s_nodes, facts, k3s_rootless_seen, k3s_rootless_args, k3s_binary_path
  }) %>

# newuidmap, and what gives a user a systemd and a bus of its own.
k3s_rootless_packages: <%= k3sRootlessPackages({ facts }) %>
# Behind all ranges that others have.
k3s_rootless_ranges: <%= k3sRootlessRanges({ k3s_rootless_seen }) %>
k3s_rootless_sysctls: <%= k3sRootlessSysctls({ k3s_rootless_seen }) %>

k3s_rootless_words: "<%= ['--rootless', '--snapshotter=fuse-overlayfs', ...k3s_rootless_args.trim().split(/\\s+/).filter(word => word !== '')] %>"
# k3s itself would look into /etc/rancher/k3s, which is root's.
k3s_rootless_config: >-
  <%= combine(k3s_token_given ? { token: String(token) } : {}, k3s_user_server_config) %>
k3s_rootless_kubectl: <%= k3s_binary_path %> kubectl
