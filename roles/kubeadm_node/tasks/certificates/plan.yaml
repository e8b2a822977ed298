- name: Decide how the certificates are renewed
  set_fact: { kubeadm_planned_renewal: "<%= (kube_is_server || kubeadm_has_external_ca) && kubeadm_is_joined ? kubeadm_renewal : null %>" }

# Nothing is stopped unless the controller has the CAs of the cluster.
- name: Check the CAs on the controller
  when: kubeadm_has_external_ca
  any_errors_fatal: true
  block:
    - include_role: { name: kubeadm_cluster, tasks_from: check-inventory }

    - include_role: { name: kube_cluster, tasks_from: ca/compare }

- import_role: { name: kube_plan, tasks_from: make }
  vars:
    kube_request:
      phases:
        - "<%= kubeadmKubeletRenewals(kubeadm_has_external_ca ? [] : kubeadm_expiry.kubelets) %>"
        - <%= kubePhaseOf('kubeadm-certificates', ansible_play_hosts, hostvars, 'kubeadm_planned_renewal') %>
