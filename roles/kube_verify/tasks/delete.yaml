- name: Delete the test namespace
  kube_delete: { resource: namespaces, names: [<%= cluster_verify_namespace %>], wait: <%= !vars.kube_verify_done %>, kubectl: <%= kube_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
  changed_when: false
