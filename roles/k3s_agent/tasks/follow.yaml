# Gives an installed agent a token that the servers accept, and leaves its other settings alone. It restarts nothing.
# k3s_answering_api_host: the server to use. k3s_server_token_now: its token, if its file may lack it. k3s_restart_marker: a file to create before a change.
- name: Read the token that the agent has
  k3s_token_info: { installation: <%= facts.k3s %> }
  no_log: true
  register: k3s_present_token

- import_tasks: token.yaml

- name: Note whether the agent needs another token
  set_fact: { k3s_agent_token_changes: "<%= k3s_present_token.text !== null && ['new', 'shared'].includes(k3s_credential.kind) %>" }

- include_tasks: join-token.yaml
  when: k3s_present_token.text !== null

- name: Record that k3s must restart
  copy: { content: '', dest: <%= vars.k3s_restart_marker %>, mode: '0600' }
  when: k3s_agent_token_changes && vars.k3s_restart_marker !== undefined

- name: Replace the token of the agent
  vars: { tsplay_changes: [replace the token] }
  script:
    cmd: <%= quote(role_path + '/../k3s_credentials/files/replace.sh') %> write <%= k3s_unit %> <%= quote(systemd_dir) %> <%= quote(k3s_data_dir) %>
    stdin: "<%= item + '\\n' + k3s_agent_token %>"
  loop: "<%= k3s_agent_token_changes ? k3sTokenForms(k3s_present_token.text, k3s_cluster_token) : [] %>"
  no_log: true
