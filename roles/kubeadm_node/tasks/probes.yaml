# The settings count as applied only once the probes pass.
- name: Check the probes of the control plane
  kubeadm_step:
    src: probes.sh
    before: { control_plane: null }
    after: <%= kubeadmParts(kubeadm_wanted, 'control_plane') %>
    installation: <%= kubeadm_installation %>
  changed_when: false
  when: "!ansible_check_mode"
