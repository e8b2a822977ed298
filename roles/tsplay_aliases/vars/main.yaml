# Old variable names, for users' copies of older playbooks.
k3s_is_server: <%= kube_is_server %>
k3s_running_servers: <%= kube_running_servers %>
k3s_addresses: <%= kube_addresses %>
k3s_server_names: <%= kube_server_names %>
k3s_endpoint_server: <%= kube_endpoint_server %>
k3s_own_facts: <%= kube_own_facts %>
k3s_cgroup_driver: <%= kube_cgroup_driver %>
k3s_kubelet_driver: <%= kube_kubelet_driver %>
k3s_wanted_labels: <%= kube_wanted_labels %>
k3s_removal: <%= vars.kube_removal ?? null %>
k3s_leaving_facts: <%= vars.kube_leaving_facts ?? null %>
k3s_scale: <%= vars.kube_scale ?? null %>
k3s_scale_removals: <%= vars.kube_scale_removals ?? null %>

# Earlier copies of scale.yaml register this result themselves.
kube_idle_files: <%= vars.k3s_idle_files ?? null %>
# Earlier copies of k3s_service register k3s_loaded instead.
k3s_state: <%= k3sStateOfLines(vars.k3s_loaded) %>
# Earlier copies of k3s_service and kubeadm_node read this instead of the reasons to restart.
cgroup_postponed: "<%= kubeRuntimeNeeds({ kube_restart_reasons: vars.kube_restart_reasons }) %>"

k3s_answering: <%= kube_answering %>
kubeadm_answers: <%= kube_answers %>
kubeadm_answering: <%= kube_answering %>
# The steps of kubeadm, with the batches of the plan.
kubeadm_steps: <%= kubeadmFormerSteps(groups.all, hostvars) %>
kubeadm_runtime_turns: <%= kubeadmFormerRuntimeTurns(kube_spec, kube_state, hostvars) %>
