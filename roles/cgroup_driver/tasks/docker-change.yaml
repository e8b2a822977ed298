- import_tasks: vacate.yaml

- import_tasks: remember.yaml
  vars: { cgroup_file: /etc/docker/daemon.json, cgroup_text: <%= cgroup_docker_text %> }

- name: Create the Docker configuration directory
  file: { path: /etc/docker, state: directory }

- name: Write the Docker configuration
  copy: { content: <%= cgroup_docker_text %>, dest: /etc/docker/daemon.json, mode: "<%= cgroup_docker_file.text === undefined ? '0644' : omit %>" }

- name: Restart Docker
  service: { name: docker, state: restarted }

- include_tasks: verify.yaml
  when: "!ansible_check_mode"
