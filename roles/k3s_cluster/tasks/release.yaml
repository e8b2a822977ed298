# Determines k3s_release. Every role that checks or installs a release includes this file first. It runs once per host.
- include_role: { name: kube_survey, tasks_from: ensure }
  when: kube_cluster_info === null

- name: Choose the release of a new node
  set_fact: { k3s_inherited_release: "<%= k3sClusterRelease(kube_spec, kube_state, k3s_release_context) %>" }
  vars: { k3s_release_context: "<%= { host: inventory_hostname, run: ansible_play_hosts_all, joining: groups.kube_join, channel: k3s_channel_is_down ? null : k3s_channel } %>" }

- include_tasks: channel.yaml
  when:
    - k3s_channel_unresolved && k3s_inherited_release === null
    - "!k3s_channel_is_down || kube_state.hosts[inventory_hostname].role === null"
