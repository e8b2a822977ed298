- name: Check the expiry of the certificates
  k3s_certificates: { nodes: <%= k3s_certificate_nodes %>, min_days: <%= min_days %>, all: <%= all %> }
  register: k3s_expiry

- name: Show the certificates
  debug: { msg: <%= k3s_expiry.table %> }
  run_once: true
  when: "!vars.tsplay_result"

- name: Set the result of the command
  set_summary: { title: Result, lines: <%= k3s_expiry.table %>, data: { certificates: <%= k3s_expiry.certificates %> } }
  when: vars.tsplay_result === true

- name: Check that no certificate expires soon
  assert:
    code: certificates
    that: k3s_expiry.short.length === 0
    fail_msg: <%= k3s_expiry.short.length %> certificates expire within <%= min_days %> days
    remedies:
      - { text: Replace them, command: certificates, options: { rotate: true } }
      - To replace CAs, use <%= tsplayOption('ca_dir', 'DIRECTORY') %>
  run_once: true
