# Runs on a server before its CA is replaced, so that nodes with the old and the new CA are recognized as one cluster.
- name: Record the previous CA
  lineinfile: { path: <%= kube_paths.config %>/.tsplay-former-cas, line: <%= vars.kube_owner.cluster.ca %>, create: true, mode: '0600' }
  diff: false
  changed_when: false
  when: kube_is_server && (vars.kube_owner?.cluster ?? null) !== null
