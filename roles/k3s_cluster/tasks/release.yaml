# Determines k3s_release. Every role that checks or installs a release includes this file first. It runs once per host.
- name: Read the releases of the servers outside this run
  inspect:
    script: '[ ! -e "$1" ] || exec "$1" --version'
    argv: ['<%= hostvars[item].k3s_binary_path %>']
  delegate_to: <%= item %>
  loop: <%= k3sUnchangedServers({ k3s_servers, groups, ansible_play_hosts_all }) %>
  run_once: true
  ignore_unreachable: true
  failed_when: false
  register: k3s_server_versions

- name: Choose the release of a new node
  set_fact: { k3s_inherited_release: <%= k3s_cluster_release %> }

- include_tasks: channel.yaml
  when: k3s_channel_unresolved && k3s_inherited_release === null
