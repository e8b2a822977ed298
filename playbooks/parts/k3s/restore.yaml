# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Restores the data, and starts the nodes.
  tsplay_version: 0.10.0-dev

- name: Query the servers
  hosts: <%= k3s_remaining_servers %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  roles: [k3s_cluster]

- name: Check that the restore is possible
  hosts: <%= k3s_remaining_servers %>
  become: true
  any_errors_fatal: true
  roles: [k3s_restore]

- name: Check and stop the agents
  vars: { kube_phase: restore-stop, tsplay_topic: step }
  hosts: <%= k3s_agents %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  roles: [k3s_cluster]
  tasks:
    - import_role: { name: k3s_restore, tasks_from: release.yaml }
      any_errors_fatal: true

    - include_role: { name: k3s_restore, tasks_from: stop-service.yaml }
      when: facts.k3s.role !== null

- import_playbook: ../restore/hold.yaml

- name: Stop the servers
  vars: { kube_phase: restore-stop, tsplay_topic: step }
  hosts: <%= k3s_remaining_servers %>
  become: true
  any_errors_fatal: true
  roles: [k3s_cluster]
  tasks:
    - include_role: { name: k3s_restore, tasks_from: stop.yaml }

- name: Restore the data on one server
  vars: { kube_phase: restore-restore, tsplay_topic: step }
  hosts: <%= k3s_remaining_servers %>
  become: true
  any_errors_fatal: true
  roles: [k3s_cluster]
  tasks:
    - include_role: { name: k3s_restore, tasks_from: data.yaml }

- name: Join the other servers, one at a time
  vars: { kube_phase: restore-restore, tsplay_topic: step }
  hosts: <%= k3s_surviving_servers %>
  become: true
  serial: 1
  any_errors_fatal: true
  roles: [k3s_cluster]
  tasks:
    - include_role: { name: k3s_restore, tasks_from: join.yaml }

- name: Start the agents
  vars: { kube_phase: restore-start, tsplay_topic: step }
  hosts: <%= k3s_agents %>
  become: true
  roles: [k3s_cluster]
  tasks:
    - include_role: { name: k3s_restore, tasks_from: agent.yaml }
      when: facts.k3s.role !== null

- name: Finish the restore
  hosts: <%= k3s_remaining_servers %>
  become: true
  any_errors_fatal: true
  roles: [k3s_cluster]
  tasks:
    - include_role: { name: k3s_restore, tasks_from: finished.yaml }
