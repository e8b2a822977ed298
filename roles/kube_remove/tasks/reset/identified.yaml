# Runs on a host that answers, before it is stopped or wiped.
- name: Check that the host was identified
  fail:
    code: unidentified-host
    msg: <%= inventory_hostname %> was unreachable when the run was planned, so it is unknown which node it is. It was left alone
    remedies:
      - { text: Repeat the command, repeat: true }
  when: vars.kube_owner?.state === 'unreachable'
