- import_tasks: joined-token.yaml

- name: Create a token for the agent
  command:
    argv: [<%= k3s_binary_path %>, token, create, --ttl, <%= k3s_join_token_ttl %>, --description, 'join of <%= inventory_hostname %>']
  delegate_to: <%= k3s_kubectl_host %>
  no_log: true
  when: k3s_kept_token === null
  register: k3s_join_token
