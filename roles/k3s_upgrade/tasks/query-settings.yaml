- name: Read the tokens of a running server
  slurp: { src: <%= item %> }
  loop:
    - <%= k3s_server_data_dir %>/server/token
    - <%= k3s_server_data_dir %>/server/agent-token
  delegate_to: <%= k3s_settings_host %>
  run_once: true
  no_log: true
  check_mode: false
  failed_when: false
  when: k3s_api_host !== null
  register: k3s_tokens

- name: Refuse an empty token
  fail: { code: token, problems: "<%= k3sEmptyTokens(k3s_settings_host, k3s_tokens) %>" }
  when: k3sEmptyTokens(k3s_settings_host, k3s_tokens).length > 0
  run_once: true

# The config contains the keys, so only its state is printed. If `identity` is the first provider, Secrets are not encrypted.
# `new` means that k3s has not created a cluster on this host.
- name: Check whether Secrets are encrypted
  inspect:
    script: |
      server=<%= quote(k3s_settings_server?.data_dir ?? k3s_server_data_dir) %>/server
      file=$server/cred/encryption-config.json
      if [ ! -e "$server/token" ]; then echo new
      elif [ ! -s "$file" ]; then echo none
      elif tr -d ' \n' <"$file" | grep -q '"providers":\[{"identity"'; then echo off
      else echo on; fi
  delegate_to: <%= k3s_settings_host %>
  run_once: true
  failed_when: false
  register: k3s_encryption_state
