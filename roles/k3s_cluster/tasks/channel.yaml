- name: Look up the release of the channel
  uri: { url: <%= k3s_channel_url %>, timeout: <%= 30 * cluster_timeout_factor %> }
  delegate_to: localhost
  become: false
  run_once: true
  check_mode: false
  register: k3s_channels

- name: Check that the channel has a release
  assert:
    that: k3s_channel_release !== null
    fail_msg: <%= k3s_channel_url %> has no channel <%= k3s_channel %>
    setting: k3s_channel
    remedies:
      - Use stable, latest or a minor version such as v1.37, or set k3s_version
    quiet: true
