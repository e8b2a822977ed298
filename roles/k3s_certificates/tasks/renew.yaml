- include_role: { name: k3s_cluster, tasks_from: node-name }

- name: Record that the rotation has begun
  copy: { content: "begun\n", dest: <%= k3s_rotation_file %>, mode: '0600', force: false }
  changed_when: false
  diff: false

- name: Rotate the certificates while k3s is stopped
  block:
    - name: Stop k3s
      service: { name: <%= k3s_unit %>, state: stopped, timeout: <%= k3s_stop_timeout %> }

    - name: Rotate the certificates
      vars: { tsplay_changes: [renew the certificates] }
      k3s_command: { argv: [certificate, rotate], installation: <%= k3s_installation %> }
      timeout: <%= 120 * cluster_timeout_factor %>
  always:
    - name: Start k3s
      k3s_start: { unit: <%= k3s_unit %>, data_dir: <%= k3s_data_dir %>, timeout: <%= k3s_start_timeout %> }
      register: k3s_started
