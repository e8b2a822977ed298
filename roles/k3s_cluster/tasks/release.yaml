# Determines k3s_release. Every role that checks or installs a release includes this file first. It runs once per host.
- include_role: { name: kube_cluster, tasks_from: survey/ensure }
  when: kube_cluster_info === null

- name: Choose the release of a new node
  set_fact: { k3s_inherited_release: "<%= k3sClusterRelease(kube_spec, kube_state, k3s_release_context) %>" }
  vars: { k3s_release_context: "<%= { host: inventory_hostname, run: ansible_play_hosts_all, joining: groups.kube_join, channel: k3s_channel_is_down ? null : k3s_channel } %>" }

- include_tasks: channel.yaml
  when:
    - k3s_channel_unresolved && k3s_inherited_release === null
    - "!k3s_channel_is_down || kube_state.hosts[inventory_hostname].role === null"

# Only a restore undoes a new minor version, so only upgrade.yaml follows a channel there.
- name: Keep the minor version of the cluster
  when: k3s_version === null && k3s_channel_release !== null && vars.k3s_crosses_minor !== true
  block:
    - name: Warn that the channel has a new minor version
      kube_plan_extras:
        code: channel
        warnings: ["the channel <%= k3s_channel %> has moved to <%= k3s_channel_release %>. To follow it, run tsplay upgrade"]
      run_once: true
      when: vars.k3s_held_release === undefined && k3sHeldRelease(kube_state, { k3s_channel, k3s_channels }) !== null

    - name: Choose the newest release of that minor version
      set_fact: { k3s_held_release: "<%= k3sHeldRelease(kube_state, { k3s_channel, k3s_channels }) %>" }
