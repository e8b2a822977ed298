- include_role: { name: k3s_service, tasks_from: state }

- name: Set the legacy result variable
  set_fact:
    k3s_loaded:
      stdout_lines:
        - <%= k3s_state.digest %>
        - <%= k3s_state.loaded_digest ?? 'nothing' %>
        - "<%= k3s_state.ready ? 'ready' : 'started' %>"
        - "<%= k3s_state.running ? 'running' : 'down' %>"
