- name: Check the expiry of the certificates
  k3s_certificates: { nodes: <%= k3s_certificate_nodes %>, min_days: <%= min_days %>, all: <%= all %> }
  register: k3s_expiry

- name: Show the certificates
  debug: { msg: <%= k3s_expiry.table %> }
  run_once: true

- name: Check that no certificate expires soon
  assert:
    that: k3s_expiry.short.length === 0
    fail_msg: >-
      <%= k3s_expiry.short.length %> certificates expire within <%= min_days %> days:
      <%= k3s_expiry.short.map(row => row.host + ' ' + basename(row.path)).join(', ') %>.
      To replace them, run certificates.yaml -e rotate=true; to replace CAs, use -e ca_dir=DIRECTORY
  run_once: true
