# Changes nothing.
- import_role: { name: kube_cluster, tasks_from: survey/require-answer }
  vars: { kube_answer_needed: ', but a running server must store the new files' }

- name: Select the server to update first
  set_fact: { k3s_ca_selected_server: "<%= kube_answering[0] %>" }

- name: Find the new CAs
  find: { paths: <%= k3s_ca_dir %>, patterns: ['*.crt', '*.key'], recurse: true, depth: 3 }
  delegate_to: localhost
  become: false
  run_once: true
  when: ca_dir !== null
  register: k3s_ca_files

- name: Check that ca_dir contains CA files
  assert:
    code: wrong-option
    that: ca_dir === null || k3s_ca_given.names.length > 0
    fail_msg: >-
      <%= k3s_ca_dir %> and its subdirectory tls contain none of the files that k3s can replace:
      <%= k3s_ca_given.supported.join(', ') %>
    setting: ca_dir
    quiet: true
  run_once: true

- import_tasks: compare-ca.yaml
  when: facts.k3s.role !== null

- name: Refuse a chain that k3s cannot use
  assert:
    code: wrong-option
    that: k3s_ca_changes.unusable === null
    fail_msg: "<%= k3s_ca_given.dir %>: <%= k3s_ca_changes.unusable ?? '' %>, so current versions of k3s do not start with it. Nothing was changed"
    setting: ca_dir
    remedies: [Append a whole chain whose certificates all have keyCertSign]
    quiet: true
  when: facts.k3s.role !== null

- name: Require confirmation for CAs that disconnect the nodes
  assert:
    code: disruptive-ca
    that: "!k3s_ca_is_disruptive || (force && (confirm === cluster_context || ansible_check_mode))"
    fail_msg: >-
      <%= k3s_ca_untrusted.join(', ') %> in <%= k3s_ca_given.dir %> is not signed by the current root CA, or the file lacks the
      certificate chain to it. Nodes with the old and the new CA do not trust each other, so all servers must stop at once, pods that use the
      API must be restarted, and each copy of the kubeconfig must be fetched again. Nothing was changed
    remedies: ["To install it anyway, add <%= tsplayOption('force') %> <%= tsplayOption('confirm', cluster_context) %>"]
    quiet: true
