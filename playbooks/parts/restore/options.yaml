# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Checks the options of a restore before any host is contacted.
  tsplay_version: 0.10.0-dev

- name: Check the options
  hosts: <%= kube_servers %>
  gather_facts: false
  any_errors_fatal: true
  roles: [kube_cluster]
  tasks:
    - name: Check the options for volumes
      kube_refuse:
        problems: <%= kubeVolumeOptionProblems(vars.cluster_restore_volumes, typeof vars.backup === 'string', kube_discards.discardVolumes) %>
        outcome: Nothing was changed
      run_once: true

    - import_role: { name: kube_backup, tasks_from: list/source }
