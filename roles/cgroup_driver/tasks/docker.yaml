- name: Read the Docker configuration
  slurp: { src: /etc/docker/daemon.json }
  failed_when: false
  register: cgroup_docker_file

# Query the daemon, not the file: the driver may be Docker's default, or an interrupted run may have skipped the restart.
- import_tasks: ask.yaml

- include_tasks: docker-change.yaml
  when: cgroup_current_driver !== kube_cgroup_driver
