# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Translates an inventory of kubespray, and reports a missing group of servers.
  tsplay_version: 0.10.0-dev
  checks: [kubeInventoryFindings]

- name: Read the kubespray inventory
  hosts: "<%= kubeadmKubesprayHosts({ groups, hostvars, server_group: vars.server_group }) %>"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    # kubespray creates the k8s_cluster group at run time. Add it here too, so that group_vars/k8s_cluster applies.
    - name: Add the hosts to the tsplay groups
      add_host: { name: <%= item.name %>, groups: <%= item.groups %> }
      loop: <%= kubeadmKubesprayGroups({ groups }) %>
      loop_control: { label: <%= item.name %> }

    - name: Check that no group gives consent
      kube_check_consent: {}

    - name: Translate the kubespray variables
      set_fact: { kubeadm_translation: "<%= kubeadmFromKubespray({ groups, hostvars, configures: tsplay_configures }) %>" }
      run_once: true

    - name: Check that tsplay can create this cluster
      assert:
        code: unsupported
        that: kubeadm_translation.problems.length === 0
        problems: <%= kubeadm_translation.problems %>
        quiet: true
      run_once: true

    - name: Show what differs from kubespray
      debug: { msg: <%= kubeadm_translation.warnings %> }
      run_once: true
      when: kubeadm_translation.warnings.length > 0

    - name: Set the tsplay variables
      add_host: <%= item %>
      loop: <%= kubeadm_translation.hosts %>
      loop_control: { label: <%= item.name %> }
