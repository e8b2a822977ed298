# The old token. While this file exists, a token change is under way.
k3s_token_before_file: <%= k3s_server_data_dir %>/server/.tsplay-token-before
# The new token, on every server. It is written before the old one and removed before it: so a server that has only the old one
# is the server that changes the token, or the change is finished.
k3s_token_next_file: <%= k3s_server_data_dir %>/server/.tsplay-token-next
# Check mode does not write it.
k3s_token_before_now: >-
  <%= ansible_check_mode && !k3s_token_keepers.includes(k3s_token_server) ? k3s_server_data_dir + '/server/token' : k3s_token_before_file %>
# On a node whose files have the new token, until its k3s has restarted.
k3s_token_pending_file: <%= k3s_config_dir %>/.tsplay-token-pending

# The server that changes the token: the one of an interrupted run, else one that answers.
k3s_token_server: <%= k3sTokenServer({ k3s_servers, hostvars, k3s_token_keepers, k3s_token_told, k3s_answering }) %>
k3s_token_keepers: <%= k3s_servers.filter(host => hostvars[host].k3s_token_before_stat?.stat?.exists === true) %>
k3s_token_told: <%= k3s_servers.filter(host => hostvars[host].k3s_token_next_stat?.stat?.exists === true) %>
k3s_token_under_way: <%= [...k3s_token_keepers, ...k3s_token_told].includes(k3s_token_server) %>
# Whether an interrupted run has changed the token, maybe on a server that is lost.
k3s_token_made: <%= k3s_token_told.includes(k3s_token_server) %>
k3s_token_newest_file: >-
  <%= k3s_token_made ? k3s_token_next_file : k3s_server_data_dir + '/server/token' %>
k3s_token_both:
  - path: <%= k3s_token_next_file %>
    text: <%= hostvars[k3s_token_server].k3s_token_now.text %>
  - path: <%= k3s_token_before_file %>
    text: <%= hostvars[k3s_token_server].k3s_token_before.text %>

# The short form of K10<hash of the CA>::server:<password>: the password.
k3s_token_old: <%= hostvars[k3s_token_server].k3s_token_before.text.trim().replace(/^K10[0-9a-f]*::[^:]*:/, '') %>
k3s_token_new: <%= k3sTokenNew({ ansible_check_mode, k3s_token_under_way, hostvars, k3s_token_server }) %>
k3s_token_wanted: >-
  <%= (new_token_file === null ? new_token : hostvars[k3s_token_server].k3s_token_given_file.text?.trim().split('\n')[0]) ?? null %>
k3s_token_current: <%= hostvars[k3s_token_server].k3s_token_first.text.trim().replace(/^K10[0-9a-f]*::[^:]*:/, '') %>
k3s_token_begins: <%= k3s_token_wanted === null || String(k3s_token_wanted) !== k3s_token_current || k3s_token_under_way %>
k3s_token_until: >-
  <%= new Date(hostvars[k3s_token_server].k3s_token_before_time.stat.mtime * 1000).toISOString().slice(0, 19).replaceAll(':', '') %>Z
k3s_token_command: >-
  <%= ['token', 'rotate', ...(k3s_token_wanted === null ? [] : ['--new-token', String(k3s_token_wanted)])] %>
# What is wrong with the answers of this server to the old and the new token.
k3s_rotation_problem: >-
  <%= k3sRotationProblem({ k3s_token_tried: vars.k3s_token_tried }) %>
k3s_token_report: <%= k3sTokenReport({ k3s_token_given, token, k3s_token_new, k3s_server_data_dir, k3s_token_server, save_token }) %>
