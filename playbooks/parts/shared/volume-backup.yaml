# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Adds the volumes to the backup of the datastore, and deletes the old backups.
  tsplay_version: 0.10.0-dev

# The play has all hosts, so that it knows which of them --limit includes.
- name: Back up the volumes
  hosts: "<%= ansible_check_mode ? [] : kube_hosts %>"
  become: true
  gather_facts: false
  roles: [kube_cluster]
  tasks:
    - include_role: { name: kube_backup, tasks_from: volumes/save }
      when: kubeBackupMaker(kube_servers, hostvars).includes(inventory_hostname)

- name: Report the hosts whose volumes are not in the backup
  hosts: <%= Object.keys(kubeSavedVolumes(kube_servers, hostvars).silent) %>
  gather_facts: false
  roles: [kube_cluster]
  vars:
    kube_lack: "the backup lacks <%= kubeSavedVolumes(kube_servers, hostvars).silent[inventory_hostname].join(', ') %>, because <%= inventory_hostname %> did not answer"
  tasks:
    - name: Name the volumes
      kube_plan_extras: { code: skipped, warnings: [<%= kube_lack %>] }

    - meta: end_host
      when: toBool(cluster_skip_unreachable) && !kube_is_server

    - name: Store the way on without the host
      set_fact: { tsplay_no_answer: [{ text: To accept a backup without its volumes, repeat: true, options: { cluster_skip_unreachable: true } }] }

    - name: Check that the host answers
      ping:

    - name: Fail for a host that was lost during the copy
      fail: { code: volume-backup, msg: <%= kube_lack %>, remedies: [{ text: Make the backup again, repeat: true }] }

- name: Report the volumes that have failed
  hosts: "<%= kubeSavedVolumes(kube_servers, hostvars).failures.length > 0 ? kubeBackupMaker(kube_servers, hostvars) : [] %>"
  gather_facts: false
  roles: [kube_cluster]
  tasks:
    - name: Check that the backup has all volumes
      fail: { code: volume-backup, problems: <%= kube_saved_volumes.failures %> }
