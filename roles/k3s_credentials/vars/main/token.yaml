# Stores the old token. A rotation is in progress while this file exists.
k3s_token_before_file: <%= k3s_server_data_dir %>/server/.tsplay-token-before
# Stores the new token on every server. This file is written and removed before the old token's file, so a server that has only
# the old token is either the rotating server or has finished the rotation.
k3s_token_next_file: <%= k3s_server_data_dir %>/server/.tsplay-token-next
# The file to read the old token from. Check mode does not write k3s_token_before_file, so it uses server/token instead.
k3s_token_old_source_file: >-
  <%= ansible_check_mode && !k3s_token_servers_with_old.includes(k3s_token_server) ? k3s_server_data_dir + '/server/token' : k3s_token_before_file %>
# A marker on nodes whose files have the new token but whose k3s has not restarted yet.
k3s_token_pending_file: <%= k3s_config_dir %>/.tsplay-token-pending
k3s_token_is_pending: >-
  <%= vars.k3s_token_pending.stat?.exists === true || (kube_is_server ? vars.k3s_token_locations.stdout !== '' : vars.k3s_agent_token_changes) %>

# The server that rotates the token: the one used by an interrupted run, otherwise any that responds.
k3s_token_server: <%= k3sTokenServer({ k3s_servers, hostvars, k3s_token_servers_with_old, k3s_token_servers_with_new, kube_answering }) %>
k3s_token_api_host: "<%= k3s_api_servers.includes(k3s_token_server) ? k3s_token_server : k3s_kubectl_host %>"
k3s_token_servers_with_old: <%= k3s_servers.filter(host => hostvars[host].k3s_token_before_stat?.stat?.exists === true) %>
k3s_token_servers_with_new: <%= k3s_servers.filter(host => hostvars[host].k3s_token_next_stat?.stat?.exists === true) %>
k3s_token_rotation_in_progress: <%= [...k3s_token_servers_with_old, ...k3s_token_servers_with_new].includes(k3s_token_server) %>
# Whether an interrupted run has already rotated the token, possibly on a server that has since been lost.
k3s_token_already_rotated: <%= k3s_token_servers_with_new.includes(k3s_token_server) %>
k3s_token_newest_file: >-
  <%= k3s_token_already_rotated ? k3s_token_next_file : k3s_server_data_dir + '/server/token' %>
k3s_token_state_files:
  - path: <%= k3s_token_next_file %>
    text: <%= hostvars[k3s_token_server].k3s_token_after_rotation.text %>
  - path: <%= k3s_token_before_file %>
    text: <%= hostvars[k3s_token_server].k3s_token_before.text %>

# Tokens in their short form: only the password from K10<CA hash>::server:<password>.
k3s_token_old: <%= hostvars[k3s_token_server].k3s_token_before.text.trim().replace(/^K10[0-9a-f]*::[^:]*:/, '') %>
k3s_token_new: <%= k3sTokenNew({ ansible_check_mode, k3s_token_rotation_in_progress, hostvars, k3s_token_server }) %>
k3s_token_wanted: >-
  <%= (new_token_file === null ? new_token : hostvars[k3s_token_server].k3s_token_given_file.text?.trim().split('\n')[0]) ?? null %>
k3s_token_current: <%= hostvars[k3s_token_server].k3s_token_initial.text.trim().replace(/^K10[0-9a-f]*::[^:]*:/, '') %>
k3s_token_needs_rotation: <%= k3s_token_wanted === null || String(k3s_token_wanted) !== k3s_token_current || k3s_token_rotation_in_progress %>
k3s_token_retired_at: >-
  <%= new Date(hostvars[k3s_token_server].k3s_token_before_time.stat.mtime * 1000).toISOString().slice(0, 19).replaceAll(':', '') %>Z
k3s_token_older_copy: <%= kubeControllerPath(save_token) %>-until-<%= new Date(facts.time.epoch * 1000).toISOString().slice(0, 19).replaceAll(':', '') %>Z
k3s_token_command: >-
  <%= ['token', 'rotate', ...(k3s_token_wanted === null ? [] : ['--new-token', String(k3s_token_wanted)])] %>
# Null if this server rejects the old token and accepts the new one, otherwise a description of the problem.
k3s_rotation_problem: >-
  <%= k3sRotationProblem({ k3s_token_test_results: vars.k3s_token_test_results }) %>
