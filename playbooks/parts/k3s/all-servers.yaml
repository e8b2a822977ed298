# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Refuses a --limit that excludes a server of k3s, in playbooks that change all servers together.

- name: Check the limit
  hosts: "<%= vars.ansible_limit ? k3s_hosts : [] %>"
  gather_facts: false
  any_errors_fatal: true
  vars:
    k3s_covered: <%= [...ansible_play_hosts_all, ...k3s_lost_servers] %>
    k3s_excluded: <%= groups[server_group].filter(host => !k3s_covered.includes(host)) %>
  roles: [k3s_cluster]
  tasks:
    - name: Check that the limit includes all servers
      assert:
        that: k3s_excluded.length === 0
        fail_msg: "this change needs all servers, but --limit excludes <%= k3s_excluded.join(', ') %>: run it without --limit. Nothing was changed"
      run_once: true
      when: vars.k3s_needs_all_servers ?? true
