# Runs on the controller, before any host is contacted.
- name: Check the CAs in cluster_ca_dir
  kube_ca_files: { source: <%= kube_ca_request %>, report: true }
  run_once: true
