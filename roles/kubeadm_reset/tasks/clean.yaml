- name: Remove the pods, the keys and the data of the node
  kubeadm_step: { src: clean.sh, argv: [<%= kubeadm_runtime_wanted %>], after: { begun: null, joined: null, stacked: null }, installation: <%= kubeadm_installation %> }
