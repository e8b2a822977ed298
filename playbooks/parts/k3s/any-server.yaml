# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Excludes the servers that do not respond from a command that needs only one server.
  tsplay_version: 0.10.0-dev

- name: Leave out the servers that do not answer
  hosts: <%= kubeSilentHosts(k3s_servers, hostvars) %>
  gather_facts: false
  roles: [k3s_cluster]
  tasks:
    - name: Use another server
      when: kube_answering.length > 0
      block:
        - name: Leave the server out of the next plays
          group_by: { key: tsplay_skipped }
          changed_when: false

        - name: Name the skipped server
          debug: { msg: '<%= inventory_hostname %> does not respond, and is skipped' }
