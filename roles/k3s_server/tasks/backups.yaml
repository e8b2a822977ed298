- include_role: { name: k3s_sqlite }
  when: vars.k3s_start_only !== true
