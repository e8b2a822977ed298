- include_tasks: containerd-read.yaml
  when: cgroup_runtime_changes && container_runtime === 'containerd'

- include_tasks: vacate.yaml
  when: cgroup_runtime_changes

- include_tasks: docker.yaml
  when: container_runtime === 'docker'

- include_tasks: containerd.yaml
  when: container_runtime === 'containerd'

- include_tasks: crio.yaml
  when: container_runtime === 'crio'
