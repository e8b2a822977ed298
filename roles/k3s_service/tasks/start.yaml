# Delete the record first, so that the next run restarts k3s if this one is interrupted before writing the new record.
- name: Delete the record of the loaded files
  file: { path: <%= k3s_loaded_file %>, state: absent }
  when: k3s_restart && k3s_state.loaded_digest !== null
  changed_when: false
  register: k3s_forgotten

# Other installers use different unit names, such as k3s-node. The node keeps its name, password and pods.
- name: Replace the service of another installer
  when: facts.k3s.unit !== null && facts.k3s.unit !== k3s_unit
  block:
    - name: Stop the old service
      service: { name: <%= facts.k3s.unit %>, state: stopped, enabled: false }

    - name: Delete the old service
      file: { path: <%= item %>, state: absent }
      loop: >-
        <%= k3s_openrc ? ['/etc/init.d/' + facts.k3s.unit] : ['', '.env', '.d'].map(suffix => `${systemd_dir}/${facts.k3s.unit}.service${suffix}`) %>

- name: Start k3s
  k3s_start: { unit: <%= k3s_unit %>, data_dir: <%= k3s_data_dir %>, token_grace: <%= k3s_token_grace %>, restart: <%= k3s_restart %>, timeout: <%= k3s_start_timeout %> }
  register: k3s_started

- name: Record the loaded files
  copy: { content: "<%= k3s_state.digest + '\\nstarted\\n' %>", dest: <%= k3s_loaded_file %>, mode: '0600' }
  diff: false
  changed_when: false
