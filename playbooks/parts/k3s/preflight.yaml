# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Checks whether the hosts can form a cluster.
  tsplay_version: 0.10.0-dev

- name: Check the hosts
  hosts: <%= k3s_hosts %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  vars: { preflight_check_config: true, cgroup_driver_postpones: true }
  roles: [preflight, k3s_upgrade]
  post_tasks:
    - name: Report success
      debug: { msg: "Hosts that can be nodes of <%= cluster_context %>: <%= ansible_play_hosts.length %>" }
      run_once: true
