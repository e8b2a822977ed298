- include_tasks: write-server.yaml
  when: kube_is_server

# An agent gets neither the old nor the new token of the servers.
- include_role: { name: k3s_agent, tasks_from: follow }
  vars:
    k3s_answering_api_host: <%= k3s_token_api_host %>
    k3s_server_token_now: <%= hostvars[k3s_token_server].k3s_token_after_rotation.text.split('::')[0] + '::server:' + k3s_token_new %>
    k3s_restart_marker: <%= k3s_token_pending_file %>
  when: "!kube_is_server"
