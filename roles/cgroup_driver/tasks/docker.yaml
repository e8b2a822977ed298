- name: Read the Docker configuration
  slurp: { src: /etc/docker/daemon.json }
  failed_when: false
  register: cgroup_docker_file

- name: Check that the Docker configuration is readable
  assert:
    code: host-file
    that: kubeIsReadOrMissing(cgroup_docker_file)
    fail_msg: "/etc/docker/daemon.json is not a readable file in UTF-8: correct it, or move it away"
    quiet: true

# Query the daemon, not the file: the driver may be Docker's default, or an interrupted run may have skipped the restart.
- import_tasks: ask.yaml

- include_tasks: docker-change.yaml
  when: cgroup_current_driver !== kube_cgroup_driver
