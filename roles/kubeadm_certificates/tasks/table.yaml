- name: Show the certificates
  debug: { msg: <%= kubeadm_expiry.table %> }
  run_once: true

- name: Check that no certificate expires soon
  assert:
    that: kubeadm_expiry.short.length === 0
    fail_msg: >-
      these certificates expire within <%= kubeadm_expiry_options.minDays %> days: <%= kubeadm_expiry.short.join(', ') %>.
      To renew those of servers, and expired ones of kubelets, run certificates.yaml -e rotate=true
    quiet: true
  run_once: true
