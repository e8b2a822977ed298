# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Removes the cluster from its hosts, after reset.yaml has asked for confirmation.
  tsplay_version: 0.10.0-dev

- name: Check that the hosts are safe to reset
  hosts: <%= k3s_hosts %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_reset, tasks_from: switches }

# All hosts run in parallel. The order does not matter, because no step needs the API server.
- name: Remove k3s
  hosts: <%= k3s_hosts %>
  become: true
  # A server that leaves others behind must hand over its leases.
  roles: [{ role: k3s_reset, vars: { k3s_reset_kills: <%= k3s_servers.every(host => ansible_play_hosts.includes(host)) %> } }]
