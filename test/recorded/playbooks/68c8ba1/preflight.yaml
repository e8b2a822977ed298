# Whether the hosts of an inventory can be made a cluster. Changes nothing.
- name: Refuse what cannot work
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: true
  roles: [preflight, k3s_upgrade]
  post_tasks:
    - name: it can be done
      debug: { msg: "<%= ansible_play_hosts.length %> hosts can be nodes of <%= cluster_context %>" }
      run_once: true
