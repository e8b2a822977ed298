- name: Check that the lists can be enforced
  assert:
    code: unfit-host
    that: facts.init === 'systemd'
    fail_msg: <%= firewall_required[0] %> needs systemd, which loads its rules at boot
    setting: <%= firewall_required[0] %>
    remedies:
      - Remove it for this host, or set a list to [any], and restrict the ports in another firewall
    quiet: true
