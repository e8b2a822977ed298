# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Creates, resizes or removes a k3s cluster in Docker.
    The inventory is one Docker host, such as -i localhost, for this machine. tsplay doc k3s_docker lists more options.
  tsplay_version: 0.10.0-dev
  listed: { Single steps and special clusters: 56 }
  examples:
    - tsplay docker -i localhost, --k3s-version v1.37.4 --agents 2
  options:
    k3s_version: { type: version, build: k3s1, description: the k3s version }
    k3s_docker_agents: { type: int, flag: agents, description: the number of agents }
    k3s_docker_servers: { type: int, flag: servers, choices: ['1', '3', '5', '7'], description: 'the number of servers: 1, 3, 5 or 7' }
    k3s_docker_state: { type: str, flag: state, value: absent, choices: [present, absent], description: remove the cluster and its data }
    cluster_force_drain: { from: parts/options.yaml }
    kubeconfig: { from: parts/options.yaml, description: the kubeconfig to add the cluster to (~/.kube/config) }

- name: Run k3s in Docker
  hosts: all
  gather_facts: false
  any_errors_fatal: true
  pre_tasks:
    - name: Check that exactly one host is selected
      assert:
        code: wrong-option
        that: ansible_play_hosts_all.length === 1
        fail_msg: the cluster needs one Docker host, not <%= ansible_play_hosts_all.length %>. Nothing was changed
        remedies:
          - { text: Choose one, repeat: true, limit: "<%= ansible_play_hosts_all[0] %>" }
      run_once: true
  roles: [k3s_docker]
