- name: Check whether an interrupted run already rotated the certificates
  stat: { path: <%= k3s_rotation_file %> }
  register: k3s_rotation_stat

- name: Generate new keys and certificates
  when: k3s_rotation_stat.stat?.exists !== true
  block:
    - include_role: { name: kube_node, tasks_from: before }
      vars: { cluster_node_action: restart }
      when: cluster_before_node !== null

    - include_role: { name: k3s_power, tasks_from: spare.yaml }

    - include_role: { name: k3s_node_name }

    - name: Rotate the certificates while k3s is stopped
      block:
        - name: Stop k3s
          service: { name: <%= k3s_unit %>, state: stopped, timeout: <%= k3s_stop_timeout %> }

        - name: Rotate the certificates
          k3s_command: { argv: [certificate, rotate], installation: <%= k3s_installation %> }
          timeout: <%= 120 * cluster_timeout_factor %>
      always:
        - name: Start k3s
          k3s_start: { unit: <%= k3s_unit %>, timeout: <%= k3s_start_timeout %> }
          register: k3s_started

    - include_role: { name: k3s_power, tasks_from: ready.yaml }

    - include_role: { name: kube_node, tasks_from: after }
      vars: { cluster_node_action: restart }
      when: cluster_after_node !== null

    - name: Write the rotation marker
      copy: { content: '', dest: <%= k3s_rotation_file %>, mode: '0600' }

- include_role: { name: k3s_server, tasks_from: kubeconfigs }
  when: kube_is_server

# Each rotation makes k3s copy the old files to a tls-TIME directory, which it never deletes. Earlier copies may be the user's.
- name: Delete the old keys and certificates
  shell: |
    cd <%= quote(k3s_data_dir) %> || exit
    for copy in server/tls-[0-9]* agent/tls-[0-9]*; do
      if [ "${copy#*/tls-}" -ge <%= Number(facts.time.epoch) %> ] 2>/dev/null; then rm -rf -- "$copy" || exit; fi
    done
  changed_when: false
  when: "!ansible_check_mode"
