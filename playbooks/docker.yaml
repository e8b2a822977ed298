# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Creates, resizes or removes a k3s cluster in Docker.
    The inventory is one Docker host, such as -i localhost, for this machine. roles/k3s_docker/README.md has more options.
  options:
    k3s_version: the release, such as v1.37.1+k3s1
    k3s_docker_agents: number of agents
    k3s_docker_servers: 'number of servers: 1, 3, 5 or 7'
    k3s_docker_state: 'absent: remove the cluster and its data'
    kubeconfig: the kubeconfig to add the cluster to (~/.kube/config)

- name: Run k3s in Docker
  hosts: all
  gather_facts: false
  any_errors_fatal: true
  pre_tasks:
    - name: Check that exactly one host is selected
      assert:
        that: ansible_play_hosts_all.length === 1
        fail_msg: "the cluster needs one Docker host, not <%= ansible_play_hosts_all.length %>: add --limit HOST. Nothing was changed"
      run_once: true
  roles: [k3s_docker]
