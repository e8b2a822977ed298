# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Removes the nodes that kube_remove has planned and grouped, and wipes their hosts.

- name: Check the hosts to remove
  hosts: <%= kube_leaving %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: kube_remove, tasks_from: check-host }

- name: Point the remaining nodes at another server
  hosts: <%= kube_staying %>
  become: true
  gather_facts: false
  tasks:
    - import_role: { name: kube_distribution, tasks_from: update-server-url }
      when: kube_removal.leave.some(node => node.server)

- name: Remove the nodes from the cluster
  hosts: <%= kube_removers %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - meta: end_play
      when: kube_removal.leave.length === 0

    - import_role: { name: kube_remove, tasks_from: remove-nodes }

    - import_role: { name: kube_remove, tasks_from: check-removed }

- name: Update the firewalls of the remaining nodes
  hosts: <%= kube_staying %>
  become: true
  gather_facts: false
  tasks:
    - import_role: { name: kube_remove, tasks_from: update-firewall }

- name: Uninstall Kubernetes from the hosts
  hosts: <%= kube_leaving %>
  become: true
  gather_facts: false
  tasks:
    - import_role: { name: kube_distribution, tasks_from: wipe }
      when: kube_leaving_facts.unreachable !== true

- import_playbook: ../<%= kube_distribution %>/routes.yaml
