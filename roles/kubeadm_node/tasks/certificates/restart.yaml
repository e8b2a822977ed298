- include_role: { name: kubeadm_node, tasks_from: sign }
  when: kubeadm_has_external_ca && !ansible_check_mode

- name: Renew the certificates, and restart the control plane
  vars: { tsplay_changes: [renew the certificates of the control plane] }
  kubeadm_step: { src: renew.sh, installation: <%= kubeadm_installation %> }
  register: kubeadm_renewed

# Without the key of a CA, kubeadm renews nothing and reports success.
- name: Read the renewed certificates
  inspect: { src: certificates.sh }
  register: kubeadm_renewed_files

- name: Check the dates of the certificates
  assert:
    code: rotation
    that: kubeadm_old_certificates.length === 0
    fail_msg: >-
      these certificates were not renewed: <%= kubeadm_old_certificates.join(', ') %>. If the server lacks the keys of the CAs, set
      kubeadm_external_ca and cluster_ca_dir, or renew them with the tool that has signed them
    quiet: true
  vars:
    kubeadm_old_certificates: <%= kubeadmNotRenewed(kubeadm_certificate_files.stdout, kubeadm_renewed_files.stdout, kubeadm_renewal_scope) %>
    kubeadm_renewal_scope: { etcd: <%= kubeadm_has_etcd %>, kubelet: <%= kubeadm_has_external_ca %> }
  when: "!ansible_check_mode"
