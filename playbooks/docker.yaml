# Creates, resizes or removes a k3s cluster of containers on one Docker host, and adds it to the kubeconfig of this machine.
#   tsplay -i localhost, docker.yaml -e k3s_version=v1.34.2+k3s1 -e k3s_docker_agents=2
#   tsplay -i docker.example.com, docker.yaml -e k3s_docker_agents=5
#   tsplay -i localhost, docker.yaml -e k3s_docker_state=absent
# yaml-language-server: $schema=.schemas/playbook.schema.json
- name: Run k3s in Docker
  hosts: all
  gather_facts: false
  any_errors_fatal: true
  pre_tasks:
    - name: Check that there is one host
      assert:
        that: ansible_play_hosts_all.length === 1
        fail_msg: "the cluster needs one Docker host, not <%= ansible_play_hosts_all.length %>: add --limit HOST. Nothing was changed"
      run_once: true
  roles: [k3s_docker]
