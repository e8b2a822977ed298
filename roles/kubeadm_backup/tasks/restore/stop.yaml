- include_role: { name: kube_cluster, tasks_from: ownership/remember-ca }

- name: Stop the kubelet and the control plane
  kubeadm_step: { src: stop.sh, before: { begun: restore, rebuilding: null }, installation: <%= kubeadm_installation %> }
  when: facts.kubeadm.state.joined !== undefined
