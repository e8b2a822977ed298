# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Fails for the charts and Jobs that have not stopped the changes of the nodes.
  tsplay_version: 0.10.0-dev

- name: Report the failed charts and Jobs
  hosts: "<%= kube_servers.filter(host => hostvars[host].kube_addon_failures !== undefined) %>"
  gather_facts: false
  tasks:
    - import_role: { name: kube_addons, tasks_from: failures }
