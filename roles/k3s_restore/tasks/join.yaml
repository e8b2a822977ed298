- include_tasks: other.yaml
  when: "!k3s_is_restore_server && !(k3s_is_new_server && ansible_check_mode)"
