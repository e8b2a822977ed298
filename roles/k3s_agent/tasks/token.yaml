- name: Read the tokens of a server
  slurp: { src: <%= item %> }
  loop: <%= [k3s_server_data_dir + '/server/token', k3s_server_data_dir + '/server/agent-token'] %>
  loop_control: { label: <%= basename(item) %> }
  delegate_to: <%= k3s_agent_token_host %>
  run_once: true
  no_log: true
  failed_when: k3s_tokens.failed && !ansible_check_mode && vars.k3s_token_is_optional !== true
  register: k3s_tokens

- name: Refuse an empty token
  fail: { code: token, problems: "<%= k3sEmptyTokens(k3s_agent_token_host, k3s_tokens) %>" }
  when: k3sEmptyTokens(k3s_agent_token_host, k3s_tokens).length > 0
