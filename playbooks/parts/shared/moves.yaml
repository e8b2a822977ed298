# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Finishes or undoes the moves of volumes that an earlier run has left.
  tsplay_version: 0.10.0-dev

- name: Settle the unfinished moves of volumes
  hosts: <%= kubeWitnessOfMoves(kube_api_servers, hostvars) %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kube_cluster]
  tasks:
    - name: Finish or undo the moves
      kube_volume_settle: "<%= { ...kube_volume_access, sites: kubeSites(kube_spec, kube_state) } %>"
      vars: { tsplay_topic: notable }
      register: kube_settled

    - name: Name the moves that remain
      kube_plan_extras: { code: volume-move, warnings: <%= kube_settled.unfinished %> }
      when: "!ansible_check_mode && kube_settled.unfinished.length > 0"
