# Also runs before a new cluster is created, because a chart may provide the pod network.
- name: Look for Helm
  inspect: { script: 'PATH=$PATH:/usr/local/bin; command -v "$1" || true', argv: [<%= kubeadm_helm %>] }
  register: kubeadm_helm_found

- name: Check that the server has Helm
  assert:
    code: wrong-setting
    that: kubeadm_helm_found.stdout !== '' || kubeadm_helm === 'helm' || (vars.node_prep_packages ?? []).includes('helm')
    fail_msg: "kubeadm_helm is <%= kubeadm_helm %>, which the server lacks: install it, or remove the variable so that tsplay installs Helm"
    quiet: true
