- import_tasks: remember.yaml
  vars: { cgroup_file: /etc/containerd/config.toml, cgroup_text: <%= cgroup_containerd_wanted %> }

# Ubuntu's package does not create this directory.
- name: Create the containerd configuration directory
  file: { path: /etc/containerd, state: directory }

- name: Write the containerd configuration
  copy:
    content: <%= cgroup_containerd_wanted %>
    dest: /etc/containerd/config.toml
    mode: "<%= kubeContainerdHasLogins(cgroup_containerd_wanted) ? '0600' : cgroup_containerd_now === '' ? '0644' : omit %>"
    diff_mask: ['(?<=\b(password|auths?|identitytoken|[Aa]uthorization)["'']?[ \t]*=).*']
