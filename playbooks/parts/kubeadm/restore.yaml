# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Restores the data, and starts the nodes.
  tsplay_version: 0.10.0-dev

- name: Fetch a scheduled backup
  hosts: "<%= kubeadm_restore_sources.join() === 'snapshot' ? kubeadm_hosts : [] %>"
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_backup, tasks_from: fetch }

- name: Check the backup
  hosts: <%= kubeadm_hosts %>
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_cluster, tasks_from: check-inventory }

    - include_role: { name: kubeadm_backup, tasks_from: restore/check, apply: { run_once: true } }

    - name: Select the servers to set up first
      group_by: { key: kube_rebuilt }
      when: kube_is_server && vars.kubeadm_rebuilds === true

- import_playbook: rebuild.yaml

- name: Check the hosts, and unpack the snapshot
  hosts: <%= kubeadm_hosts %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_backup, tasks_from: restore }

- name: Unpack the snapshot on the etcd hosts
  vars: { tsplay_topic: step }
  hosts: <%= kubeadm_etcd_users %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_etcd, tasks_from: unpack }

- name: Stop the nodes
  vars: { kube_phase: restore-stop, tsplay_topic: step }
  hosts: <%= kubeadm_hosts %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_backup, tasks_from: restore/stop }

- import_playbook: ../restore/hold.yaml

- name: Restore the etcd hosts
  hosts: <%= kubeadm_etcd_hosts %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_etcd, tasks_from: restore }

- name: Restore the servers
  vars: { kube_phase: restore-restore, tsplay_topic: step }
  hosts: <%= kubeadm_servers %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_backup, tasks_from: restore/servers }

- name: Start the agents
  vars: { kube_phase: restore-start, tsplay_topic: step }
  hosts: <%= kubeadm_agents %>
  become: true
  gather_facts: false
  roles: [kubeadm_cluster]
  tasks:
    - meta: end_host
      when: "!facts.kubeadm.state.joined"

    - include_role: { name: kubeadm_backup, tasks_from: restore/agents }

- name: Finish the restore
  hosts: <%= kubeadm_hosts %>
  become: true
  gather_facts: false
  roles: [kubeadm_cluster]
  tasks:
    - meta: end_host
      when: "!facts.kubeadm.state.joined"

    - include_role: { name: kubeadm_backup, tasks_from: restore/finish }
