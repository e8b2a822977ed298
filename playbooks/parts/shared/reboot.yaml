# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Reboots the servers one at a time, then the agents in batches, then the separate etcd hosts one at a time.
  tsplay_version: 0.10.0-dev

- name: Plan the reboots
  hosts: &hosts "<%= [...kube_hosts, ...toBool(vars.with_etcd ?? false) ? kube_etcd_hosts : []] %>"
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  pre_tasks: &etcd
    - include_role: { name: kubeadm_etcd, tasks_from: healthy, apply: { any_errors_fatal: true } }
      when: [kube_distribution === 'kubeadm', kube_etcd_hosts.includes(inventory_hostname)]
  tasks:
    - import_role: { name: kube_reboot, tasks_from: plan }

- name: Reboot the nodes
  vars: { kube_phase: reboot }
  hosts: <%= kube_phase_hosts %>
  serial: <%= kube_phase_batches %>
  become: true
  any_errors_fatal: true
  pre_tasks: *etcd
  roles: [kube_reboot]
  post_tasks: *etcd

- name: Finish
  hosts: *hosts
  become: true
  tasks:
    - import_role: { name: kube_reboot, tasks_from: finish }
      when: kube_no_host_failed

- import_playbook: applications.yaml
