# Tests each token with a read-only request that requires the server token.
- name: Test the old and the new token
  k3s_command: { argv: [secrets-encrypt, status], installation: <%= k3s_installation %> }
  environment: { K3S_TOKEN: "<%= item === 'old' ? k3s_token_old : k3s_token_new %>" }
  loop: [old, new]
  timeout: <%= 60 * cluster_timeout_factor %>
  no_log: true
  changed_when: false
  failed_when: false
  register: k3s_token_test_results
