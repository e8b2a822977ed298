# Runs on the server that creates the cluster, before its first start. The other servers get the CAs from the cluster.
- import_tasks: ca/compare.yaml

- name: Refuse a chain that is unsafe, or that k3s cannot use
  assert:
    code: wrong-setting
    that: kube_ca_compared.warnings.length === 0
    setting: cluster_ca_dir
    fail_msg: "cluster_ca_dir: <%= kube_ca_compared.warnings.join('. ') %>"
    quiet: true
  when: kube_ca_current.stdout === ''

- name: Read the CAs and their keys
  kube_ca_files: { source: <%= kube_ca_request %>, with_keys: true }
  no_log: true
  register: kube_ca_read

- name: Create the CA directories
  file: { path: <%= item %>, state: directory, mode: '0700' }
  loop: <%= unique(kube_ca_read.files.map(file => dirname(file.dest))) %>

- name: Write the CAs and their keys
  copy: { content: <%= item.content %>, dest: <%= item.dest %>, mode: <%= item.mode %>, force: false }
  loop: <%= kube_ca_read.files %>
  loop_control: { label: <%= item.dest %> }
  no_log: true
