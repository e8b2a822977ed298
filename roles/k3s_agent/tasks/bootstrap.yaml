# An agent that has already joined keeps its original token, because it now authenticates with its certificate.
- name: Read the token that the agent joined with
  slurp: { src: /etc/rancher/k3s/config.yaml }
  no_log: true
  failed_when: false
  register: k3s_agent_config

- name: Create a token for the agent
  command:
    argv: [<%= k3s_binary_path %>, token, create, --ttl, <%= k3s_join_token_ttl %>, --description, 'join of <%= inventory_hostname %>']
  delegate_to: <%= k3s_kubectl_host %>
  no_log: true
  when: k3s_kept_token === null
  register: k3s_join_token
