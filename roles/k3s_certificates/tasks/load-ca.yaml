- name: Record that k3s must load the new CAs
  copy: { content: '', dest: <%= k3s_ca_pending_file %>, mode: '0600' }
  when: k3s_ca_differs && !ansible_check_mode

- name: Check whether k3s must restart
  stat: { path: <%= k3s_ca_pending_file %> }
  register: k3s_ca_pending

- name: Restart k3s with the new CAs
  include_role: { name: k3s_power, tasks_from: restarted.yaml }
  when: k3s_ca_differs || k3s_ca_pending.stat?.exists === true

- name: Record that k3s has restarted
  file: { path: <%= k3s_ca_pending_file %>, state: absent }
  changed_when: false
