# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Refuses a --limit that excludes a server of k3s, in playbooks that change all servers together.
  tsplay_version: 0.10.0-dev

- name: Check the limit
  hosts: "<%= vars.ansible_limit ? k3s_hosts : [] %>"
  gather_facts: false
  any_errors_fatal: true
  roles: [k3s_cluster]
  tasks:
    - name: Check that the limit includes all servers
      kube_refuse: { problems: "<%= kubeAllServersProblems('this change', groups[server_group], [...ansible_play_hosts_all, ...k3s_lost_servers]) %>" }
      run_once: true
      when: vars.k3s_needs_all_servers ?? true
