- name: Check that a release is given
  assert:
    code: wrong-setting
    that: (vars.k3s_version ?? vars.k3s_channel ?? null) !== null
    fail_msg: k3s_version is not set
    remedies:
      - { text: "Set the new version, or k3s_channel, in the inventory", lines: ["k3s_version: v1.37.4+k3s1"] }

# Unlike other commands, an upgrade fails without its channel.
- include_role: { name: k3s_cluster, tasks_from: channel }
  when: vars.k3s_channel_is_down === true
