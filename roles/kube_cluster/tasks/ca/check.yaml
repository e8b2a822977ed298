# Runs on the controller, before any host is contacted.
- name: Check the CAs in cluster_ca_dir
  kube_ca_files: { source: <%= kube_ca_request %> }
  run_once: true
  register: kube_ca_checked

- name: Report warnings
  debug: { msg: <%= kube_ca_checked.warnings %> }
  run_once: true
  when: kube_ca_checked.warnings.length > 0
