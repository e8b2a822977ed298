# Files newer than the socket were changed after the runtime started. Callers can add files in cgroup_runtime_files.
- name: Find configuration files changed since the runtime started
  inspect:
    script: 'socket=$1; shift; find "$@" -newer "$socket" 2>/dev/null; exit 0'
    argv: <%= [...cgroup_socket_and_file[container_runtime], ...vars.cgroup_runtime_files ?? []] %>
  register: cgroup_changed_files
  vars:
    cgroup_socket_and_file:
      containerd: [/run/containerd/containerd.sock, /etc/containerd/config.toml]
      crio: [/run/crio/crio.sock, <%= cgroup_crio_path %>]
