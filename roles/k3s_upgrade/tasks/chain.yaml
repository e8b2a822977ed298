- name: Read the CA of the API
  inspect: { script: '[ ! -e "$1" ] || cat "$1"', argv: ['<%= k3s_data_dir %>/server/tls/server-ca.crt'] }
  register: k3s_server_ca

- name: Refuse a chain that the new version ignores
  kube_refuse: { problems: "<%= k3sChainProblems(k3s_server_ca.stdout, k3s_release) %>" }
