- name: Read the CAs of the server
  inspect:
    script: 'cd "$1" 2>/dev/null || exit 0; shift; for name; do [ ! -e "$name.crt" ] || { echo "== $name"; cat "$name.crt"; echo; }; done'
    argv: <%= [kube_authorities.dir, ...kube_authorities.names] %>
  delegate_to: <%= vars.kube_ca_host ?? inventory_hostname %>
  register: kube_ca_current

- name: Check that the server has no other CAs
  kube_ca_files: { source: <%= kube_ca_request %>, present: <%= kube_ca_current.stdout %> }
  register: kube_ca_compared
