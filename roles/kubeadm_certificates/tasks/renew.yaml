# Copies of earlier playbooks run this file twice: for the servers with expired certificates, and for the others.
- meta: end_host
  when: kubeadm_has_expired !== (vars.kubeadm_renews_expired ?? kubeadm_has_expired)

- import_role: { name: kube_rolling }
  vars:
    kube_change: <%= kubeadm_renewal %>
    kube_apply: { role: kubeadm_certificates, tasks: restart }
    kube_since: "<%= kubeadm_has_external_ca ? vars.kubeadm_renewed.began : null %>"
