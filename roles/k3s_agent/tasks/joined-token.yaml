- name: Read the token that the agent has
  k3s_token_info: { installation: "<%= facts.k3s.managed || facts.k3s.role === null ? omit : facts.k3s %>" }
  no_log: true
  register: k3s_present_token
