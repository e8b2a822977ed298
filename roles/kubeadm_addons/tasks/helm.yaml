# Checks for Helm before a new cluster is created, because a chart may provide the pod network.
- name: Look for Helm
  inspect: { script: 'PATH=$PATH:/usr/local/bin; command -v "$1" || true', argv: [<%= kubeadm_helm %>] }
  register: kubeadm_helm_found

- name: Check that the server has Helm
  assert:
    that: kubeadm_helm_found.stdout !== '' || (vars.node_prep_packages ?? []).includes('helm')
    fail_msg: "the charts <%= kubeadm_charts.map(chart => chart.name).join(', ') %> need Helm: install it on the servers, or set kubeadm_helm"
    quiet: true
