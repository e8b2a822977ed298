# Joins an agent, or updates one that has joined. k3s joins by itself when it starts with `token` and `server` in its config.yaml.
# vars/main.yaml builds that file as k3s_config. Its `server` comes from k3s_cluster/functions/join.ts.
- name: Install the k3s binary, unless an earlier play has
  include_role: { name: k3s_service, tasks_from: binary }
  vars: { k3s_starts_next: true }
  when: vars.k3s_at_hand === undefined

- name: Read the tokens of a server
  include_tasks: token.yaml
  when: "!k3s_has_agent_token"

# An earlier play may have written config.yaml.
- include_tasks: joined-token.yaml
  when: vars.k3s_present_token === undefined || facts.k3s.role === null

- name: Give the agent a token of its own
  include_tasks: join-token.yaml
  when:
    - vars.k3s_started_early !== true
    - kube_may_change && k3s_node_config.token === undefined && (k3s_credential.kind === 'new' || k3s_agent_starts)

# In k3s_service, main.yaml calls change.yaml, which runs the steps of apply.yaml: write config.yaml and k3s_fixed_files (the unit, its
# environment, and the labels for registration), and start k3s. Then kube_rolling/tasks/wait.yaml asks a server until the Node is Ready.
# Last, it installs k3s-killall.sh and the uninstall script, and records that the node is complete.
- name: Write config.yaml, start k3s, and wait until the node is Ready
  import_role: { name: k3s_service }
  when: vars.k3s_start_only !== true || vars.k3s_join_token?.msg === undefined
