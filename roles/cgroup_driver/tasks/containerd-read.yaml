# The file may have the passwords of registries.
- name: Read the containerd configuration
  slurp: { src: /etc/containerd/config.toml }
  failed_when: false
  no_log: true
  register: cgroup_containerd_file

- name: Check that the containerd configuration is readable
  assert:
    code: host-file
    that: kubeIsReadOrMissing(cgroup_containerd_file)
    fail_msg: "/etc/containerd/config.toml is not a readable file in UTF-8: correct it, or move it away"
    quiet: true

- name: Read the version of containerd
  inspect: { script: 'PATH=$PATH:/usr/local/bin:/usr/sbin; containerd --version 2>/dev/null; exit 0' }
  when: /^\s*version\s*=\s*[3-9]/m.test(cgroup_containerd_now)
  register: cgroup_containerd_program

# This comes before any node is drained or stopped.
- name: Let containerd validate its new configuration
  shell:
    cmd: |
      PATH=$PATH:/usr/local/bin:/usr/sbin
      # Relative imports start in the directory of the file.
      folder=/etc/containerd
      [ -d "$folder" ] || folder=/run
      file=$(mktemp "$folder/.tsplay.XXXXXX") || exit
      trap 'rm -f "$file"' EXIT
      cat >"$file" && containerd --config "$file" config dump >/dev/null && exit
      echo 'containerd rejects the new configuration, so /etc/containerd/config.toml was not changed' >&2
      exit 1
    stdin: <%= cgroup_containerd_wanted %>
  changed_when: false
  when: cgroup_containerd_wanted !== cgroup_containerd_now && !ansible_check_mode
