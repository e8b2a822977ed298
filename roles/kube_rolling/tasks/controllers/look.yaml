# Sets kube_proof from one look at the servers in kube_looked_at.
- name: Wait until a changed server has led the controllers
  kube_unproven_info:
    dir: <%= kube_paths.config %>
    unit: <%= kube_unit %>
    leases: <%= kube_watches_leases && item === kube_looked_at[0] %>
    kubectl: <%= hostvars[item].kube_kubectl %>
    timeout: <%= 5 * cluster_timeout_factor %>
  loop: <%= kube_looked_at %>
  delegate_to: <%= item %>
  register: kube_looked

- name: Judge the controllers
  set_fact: { kube_proof: "<%= kubeProofAfter(kube_earlier_proof, kube_looks, kube_proof_limits) %>" }
