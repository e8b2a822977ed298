# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Creates a cluster on empty servers, because a static pod unpacks the snapshot. restore.yaml has selected them.
  tsplay_version: 0.10.0-dev

- import_playbook: prepare.yaml
  vars: &rebuilt { kubeadm_mode: cluster, kubeadm_part_hosts: "<%= groups.kube_rebuilt ?? [] %>" }

- name: Record the start of the restore
  hosts: "<%= groups.kube_rebuilt ?? [] %>"
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - name: Mark the cluster as temporary
      kubeadm_step: { after: { rebuilding: 'yes' }, installation: <%= kubeadm_installation %> }
      vars: { tsplay_topic: step }

- import_playbook: ../shared/api-vip.yaml
  when: groups.kube_rebuilt !== undefined

- import_playbook: rollout.yaml
  vars: *rebuilt

- import_playbook: join.yaml

- name: Read the new cluster
  hosts: "<%= groups.kube_rebuilt ? kubeadm_hosts : [] %>"
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars: { kube_configures: false }
  pre_tasks:
    - import_role: { name: kube_plan, tasks_from: keep }
  tasks:
    - import_role: { name: kube_cluster, tasks_from: survey }
