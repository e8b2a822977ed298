- name: Upgrade the control plane
  vars: { tsplay_changes: [replace the static pods of the control plane] }
  kubeadm_step:
    src: upgrade.sh
    argv: "<%= kubeadm_plan.applies === inventory_hostname ? ['apply', kubeadm_release, '--yes'] : ['node'] %>"
    before: { begun: upgrade }
    after: { begun: null, api_release: <%= kubeadm_release %> }
    installation: <%= kubeadm_installation %>
  when: kubeadm_plan.upgrade.includes(inventory_hostname)

- name: Apply the settings
  when: "!kubeadm_plan.upgrade.includes(inventory_hostname)"
  block:
    - import_tasks: mounted-files.yaml

    - include_role: { name: kubeadm_node, tasks_from: sign }
      when: kubeadm_has_external_ca && !ansible_check_mode

    - name: Configure the control plane
      kubeadm_step:
        src: configure.sh
        argv: <%= kubeadm_changed_parts %>
        before: <%= Object.fromEntries(['control_plane', ...kubeadm_changed_parts].map(part => [part, null])) %>
        after: <%= kubeadmParts(kubeadm_wanted, 'etcd mounted controller_manager scheduler') %>
        installation: <%= kubeadm_installation %>
      vars:
        tsplay_changes: [change the static pods of the control plane]
        kubeadm_changed_parts: <%= ['etcd', 'mounted'].filter(part => kubeadm_state[part] !== kubeadm_wanted[part]) %>

    - import_tasks: probes.yaml
