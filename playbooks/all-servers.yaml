# The first part of playbooks that change all servers together: it refuses a --limit that excludes one.
# yaml-language-server: $schema=.schemas/playbook.schema.json
- name: Check the limit
  hosts: "<%= vars.ansible_limit ? k3sHosts(vars) : [] %>"
  gather_facts: false
  any_errors_fatal: true
  vars:
    k3s_covered: <%= [...ansible_play_hosts_all, ...String(vars.lost ?? '').split(',').map(host => host.trim())] %>
    k3s_excluded: <%= groups[vars.server_group ?? 'server'].filter(host => !k3s_covered.includes(host)) %>
  tasks:
    - name: Check that the limit includes all servers
      assert:
        that: k3s_excluded.length === 0
        fail_msg: "this change needs all servers, but --limit excludes <%= k3s_excluded.join(', ') %>: run it without --limit. Nothing was changed"
      run_once: true
      when: vars.k3s_needs_all_servers ?? true
