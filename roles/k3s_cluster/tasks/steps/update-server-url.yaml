# Runs on each remaining node. If a server joined through one that is being removed, points its config to another server.
# A member does not need that address to start, so the changed file is recorded as loaded, without a restart.
# An agent keeps its address until a run restarts it: k3s discards its saved list of servers if the address differs.
- name: Gather the k3s facts
  setup: { gather_timeout: <%= cluster_facts_timeout %> }

- include_role: { name: k3s_service, tasks_from: state }
  vars: { k3s_config: {} }

- name: Point the node at a remaining server
  replace:
    path: <%= item %>
    regexp: <%= k3s_removed_server_pattern %>
    replace: \g<before><%= k3s_new_server_address %>
  loop: <%= facts.k3s.sources %>
  diff: false
  when: facts.k3s.role === 'server' && facts.k3s.server !== null
  register: k3s_server_url

- name: Reload the changed unit
  systemd: { daemon_reload: true }
  when: (k3s_server_url.results ?? []).some(({ changed, item }) => changed && /\.(service|conf)$/.test(item))

- name: Store the digest of the loaded configuration
  set_fact:
    k3s_loaded_before: >-
      <%= k3s_server_url.changed && !k3s_state.outdated ? k3s_state.digest : '' %>

- name: Update the digest of the loaded configuration
  when: k3s_loaded_before !== '' && !ansible_check_mode
  block:
    - include_role: { name: k3s_service, tasks_from: state }
      vars: { k3s_config: {} }

    - name: Record the new configuration as loaded
      replace:
        path: <%= k3s_config_dir %>/.tsplay-loaded
        regexp: ^<%= k3s_loaded_before %>$
        replace: <%= k3s_state.digest %>
      diff: false
