- name: Check that the run includes all servers
  kube_refuse: { problems: "<%= kubeAllServersProblems('a new token', k3s_servers, ansible_play_hosts_all, ansible_play_hosts) %>" }

- name: Check that git does not track the token file
  kube_check_untracked: { path: <%= kubeControllerPath(save_token) %> }
  run_once: true
  when: save_token !== null

- import_role: { name: kube_cluster, tasks_from: survey/require-answer }
  vars: { kube_answer_needed: ', but the token can only be changed while a server runs' }

- name: Check whether a token change was interrupted
  stat: { path: <%= k3s_token_before_file %> }
  register: k3s_token_before_stat

- name: Check whether this server has the new token
  stat: { path: <%= k3s_token_next_file %> }
  register: k3s_token_next_stat

- name: Select the server that rotates the token
  set_fact: { k3s_token_selected_server: <%= k3s_token_server %> }

- include_tasks: token/rotate.yaml
  when: inventory_hostname === k3s_token_server

# The data is now encrypted with the new token, which only one server has. Copy it to the others, so that losing that server
# does not make their data unreadable.
- name: Store both tokens on every server until all nodes have the new one
  copy: { content: <%= item.text %>, dest: <%= item.path %>, mode: '0600' }
  loop: <%= k3s_token_state_files %>
  loop_control: { label: <%= item.path %> }
  no_log: true
  diff: false
  # The token has changed, so the other nodes must get it.
  any_errors_fatal: false
  when: k3s_token_needs_rotation
