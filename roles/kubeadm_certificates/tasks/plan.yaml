- name: Decide how the certificates are renewed
  set_fact: { kubeadm_planned_renewal: "<%= kube_is_server && kubeadm_is_joined ? kubeadm_renewal : null %>" }

- import_role: { name: kube_plan, tasks_from: make }
  vars: { kube_request: { phases: ["<%= kubeadmKubeletRenewals(kubeadm_expiry.kubelets) %>", "<%= kubePhaseOf('kubeadm-certificates', ansible_play_hosts, hostvars, 'kubeadm_planned_renewal') %>"] } }
