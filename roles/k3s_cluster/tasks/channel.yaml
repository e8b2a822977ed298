- name: Look up the release of the channel
  uri: { url: <%= k3s_channel_url %>, timeout: <%= 30 * cluster_timeout_factor %> }
  delegate_to: localhost
  become: false
  run_once: true
  check_mode: false
  failed_when: k3s_channels.failed && vars.k3s_channel_optional !== true
  register: k3s_channels

- name: Warn that the channel is unknown
  kube_plan_extras:
    code: channel
    warnings: ["the channel <%= k3s_channel %> cannot be looked up, so no node is upgraded: <%= k3s_channels.msg %>"]
  run_once: true
  when: k3s_channel_is_down

- name: Check that the channel has a release
  assert:
    code: wrong-setting
    that: k3s_channel_release !== null || k3s_channel_is_down
    fail_msg: <%= k3s_channel_url %> has no channel <%= k3s_channel %>
    setting: k3s_channel
    remedies:
      - Use stable, latest or a minor version such as v1.37, or set k3s_version
    quiet: true
