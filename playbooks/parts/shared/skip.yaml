# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Excludes the agents that did not respond to the survey from later plays, if the user allows it.
  tsplay_version: 0.10.0-dev

- name: Handle the agents that do not answer
  hosts: "<%= kubeSilentHosts(kube_agents, hostvars).length > 0 ? kube_hosts : [] %>"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: kube_cluster, tasks_from: skip }

- name: Handle the servers that do not answer
  hosts: <%= kubeSilentHosts(kube_servers, hostvars) %>
  gather_facts: false
  roles: [kube_cluster]
  tasks:
    # The first task that needs the host shows it.
    - name: Store the remedy for the server
      set_fact: { tsplay_no_answer: [{ text: 'Start the host, or see how to remove it', command: status }] }
