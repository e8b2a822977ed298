# Applies the settings that due.yaml has found. Containers keep running while the runtime restarts.
- include_tasks: containerd.yaml
  when: container_runtime === 'containerd'

- include_tasks: crio.yaml
  when: container_runtime === 'crio'

# containerd starts even if its CRI plugin rejects the settings.
- name: Check the containerd CRI plugin
  inspect: { script: "ctr plugins list | grep -E '(\\.cri\\.| cri ).* error'; exit 0" }
  when: container_runtime === 'containerd'
  register: cgroup_failed_plugins

- name: Fail if the CRI plugin did not start
  fail:
    code: runtime
    msg: the CRI plugin of containerd did not start
    remedies:
      - { text: Read its log on the host, lines: ["journalctl -u containerd"] }
  when: (cgroup_failed_plugins.stdout ?? '') !== ''
