- name: Select the server to update first
  set_fact: { k3s_ca_selected_server: "<%= k3s_answering[0] ?? null %>" }

- name: Check that a server answers
  assert:
    that: k3s_ca_first_server !== null
    fail_msg: "no server answers, but a running server must store the new files: run status.yaml, and start the servers with start.yaml"
    quiet: true
  run_once: true

- name: Find the new CAs
  find: { paths: <%= k3s_ca_dir %>, patterns: ['*.crt', '*.key'], recurse: true, depth: 3 }
  delegate_to: localhost
  become: false
  run_once: true
  when: ca_dir !== null
  register: k3s_ca_files

- name: Check that ca_dir contains CA files
  assert:
    that: ca_dir === null || k3s_ca_names.length > 0
    fail_msg: >-
      <%= k3s_ca_dir %> and its subdirectory tls contain none of the files that k3s can replace:
      <%= k3s_ca_supported_files.join(', ') %>
    quiet: true
  run_once: true

- import_tasks: service-key.yaml
  when: service_account_key

- import_tasks: compare-ca.yaml

- name: Require confirmation for CAs that disconnect the nodes
  assert:
    that: "!k3s_ca_is_disruptive || (force && (confirm === cluster_context || ansible_check_mode))"
    fail_msg: >-
      <%= k3s_ca_untrusted.join(', ') %> in <%= k3s_ca_source_dir %> is not signed by the current root CA, or the file lacks the
      certificate chain to it. Nodes with the old and the new CA do not trust each other, so all servers must stop at once, pods that use the
      API must be restarted, and each copy of the kubeconfig must be fetched again. To install it anyway, add
      -e force=true -e confirm=<%= cluster_context %>. Nothing was changed
    quiet: true

- include_role: { name: kube_ownership, tasks_from: remember-ca }
  when: ca_dir !== null

- import_tasks: save-ca.yaml
  when: k3s_ca_differs && inventory_hostname === k3s_ca_first_server

- import_tasks: restart-all.yaml
  when: k3s_ca_is_disruptive
