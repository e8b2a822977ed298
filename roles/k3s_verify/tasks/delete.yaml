- name: Delete the namespace of the test
  command:
    argv: [<%= k3s_binary_path %>, kubectl, delete, namespace, <%= k3s_verify_namespace %>, --ignore-not-found, --timeout=60s, '--wait=<%= !vars.k3s_verify_done %>']
  timeout: 90
  changed_when: false
