# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Joins the hosts that scale.yaml has selected.
  tsplay_version: 0.9.0-dev

- name: Join servers, one at a time
  vars: { kube_phase: k3s-servers }
  hosts: <%= kube_phase_hosts %>
  serial: <%= kube_phase_batches %>
  become: true
  any_errors_fatal: true
  roles:
    - role: k3s_server
      vars: &join
        k3s_first_server: <%= kube_scale.api_host %>
        k3s_join_address: <%= kube_scale.join_address %>

- name: Join agents
  vars: { kube_phase: k3s-agents }
  hosts: <%= kube_phase_hosts %>
  serial: <%= kube_phase_batches %>
  become: true
  roles:
    - role: k3s_agent
      vars: *join
