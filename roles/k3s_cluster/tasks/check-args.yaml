- name: Check that no secret is on the command line
  assert:
    code: wrong-setting
    that: k3sSecretFlags(k3s_args).length === 0
    fail_msg: every user of the host could read <%= k3sSecretFlags(k3s_args).join(', ') %> in the unit and in the process list
    setting: "extra_<%= kube_is_server ? 'server' : 'agent' %>_args"
    remedies:
      - "Move it to <%= kube_is_server ? 'server' : 'agent' %>_config_yaml, which only root can read. If a host already has it, change the secret"
    quiet: true
