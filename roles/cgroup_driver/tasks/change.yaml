- name: Read the settings of containerd
  include_tasks: containerd-read.yaml
  when: cgroup_runtime_changes && container_runtime === 'containerd'

- name: Take the pods off the former runtime
  include_tasks: vacate.yaml
  when: cgroup_runtime_changes

- name: Configure Docker
  include_tasks: docker.yaml
  when: container_runtime === 'docker'

- name: Configure containerd
  include_tasks: containerd.yaml
  when: container_runtime === 'containerd'

- name: Configure CRI-O
  include_tasks: crio.yaml
  when: container_runtime === 'crio'
