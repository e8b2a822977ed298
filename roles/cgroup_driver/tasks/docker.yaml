- name: Read the settings of Docker
  slurp: { src: /etc/docker/daemon.json }
  failed_when: false
  register: cgroup_docker_file

# The running Docker decides: it may use the driver by default, or not have read its settings after an interrupted run.
- import_tasks: ask.yaml

- include_tasks: docker-change.yaml
  when: cgroup_driver_now !== kube_cgroup_driver
