# The key of the service accounts is random, and equal on all servers. It does not leave the host.
- name: Derive the key for the digests of a saved plan
  inspect:
    script: '[ ! -s "$1" ] || { echo tsplay plan; cat "$1"; } | sha256sum'
    argv: ['<%= kube_authorities.dir %>/<%= kube_authorities.service_key %>']
  delegate_to: <%= kube_key_host %>
  run_once: true
  no_log: true
  register: kube_derived_key

- name: Store the key
  set_fact: { tsplay_plan_key: "<%= kube_derived_key.stdout.slice(0, 64) %>" }
  run_once: true
  no_log: true
