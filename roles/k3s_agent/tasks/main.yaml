# Joins an agent, or updates one that has joined. k3s joins by itself when it starts with `token` and `server` in its config.yaml.
# vars/main.yaml builds that file as k3s_config. Its `server` comes from k3s_cluster/functions/join.ts.
- name: Install the k3s binary, unless an earlier play has
  include_role: { name: k3s_binary }
  when: vars.k3s_at_hand === undefined

# The file is server/agent-token in the data directory. It equals the server token, unless a separate one is configured.
- name: Read the agent token from a server
  include_tasks: token.yaml
  when: "!k3s_has_agent_token"

# It replaces the agent token. An agent that has already joined keeps its token.
- name: Create a short-lived token for the join
  include_tasks: bootstrap.yaml
  when: k3s_join_token_ttl !== null

# In k3s_service, main.yaml calls change.yaml, which runs the steps of apply.yaml: write config.yaml and k3s_fixed_files (the unit, its
# environment, and the labels for registration), and start k3s. Then kube_rolling/tasks/wait.yaml asks a server until the Node is Ready.
# Last, k3s_scripts installs k3s-killall.sh and the uninstall script.
- name: Write config.yaml, start k3s, and wait until the node is Ready
  import_role: { name: k3s_service }
