- name: Read the containerd configuration
  slurp: { src: /etc/containerd/config.toml }
  failed_when: false
  no_log: <%= Object.keys(vars.cgroup_registries?.logins ?? {}).length > 0 %>
  register: cgroup_containerd_file
