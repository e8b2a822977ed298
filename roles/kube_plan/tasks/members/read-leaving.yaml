# A removal must not overwrite a record that it could not read. The status goes on.
- name: Look for unfinished removals
  kube_record:
    name: tsplay-leaving
    required: <%= toBool(vars.prune_nodes ?? false) %>
    kubectl: <%= hostvars[kube_leaving_reader].kube_kubectl %>
    timeout: <%= 10 * cluster_timeout_factor %>
  delegate_to: <%= kube_leaving_reader %>
  run_once: true
  register: kube_leaving_record
