# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Joins the hosts that scale.yaml has selected.

- name: Join servers, one at a time
  hosts: <%= kube_joining_servers.filter(host => k3s_nodes.includes(host)) %>
  become: true
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  roles:
    - role: k3s_server
      vars: &join
        k3s_first_server: <%= kube_scale.api_host %>
        k3s_join_address: <%= kube_scale.join_address %>

- name: Join agents
  hosts: <%= kube_joining_agents.filter(host => k3s_nodes.includes(host)) %>
  become: true
  gather_facts: false
  serial: 50
  roles:
    - role: k3s_agent
      vars: *join
