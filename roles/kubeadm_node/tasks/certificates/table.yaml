- name: Show the certificates
  debug: { msg: <%= kubeadm_expiry.table %> }
  run_once: true
  when: "!vars.tsplay_result"

- name: Set the result of the command
  set_summary: { title: Result, lines: <%= kubeadm_expiry.table %>, data: { certificates: <%= kubeadm_expiry.certificates %> } }
  when: vars.tsplay_result === true

- name: Check that no certificate expires soon
  assert:
    code: certificates
    that: kubeadm_expiry.short.length === 0
    fail_msg: <%= kubeadm_expiry.short.length %> certificates expire within <%= kubeadm_expiry_options.minDays %> days
    remedies: [{ text: 'Renew those of servers, and expired ones of kubelets', command: certificates, options: { rotate: true } }]
    quiet: true
  run_once: true
