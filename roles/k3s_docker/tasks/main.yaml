- name: Check the settings
  k3s_docker_check: { cluster: <%= k3s_docker_request %> }

- include_tasks: present.yaml
  when: k3s_docker_state === 'present'

- include_tasks: absent.yaml
  when: k3s_docker_state === 'absent'
