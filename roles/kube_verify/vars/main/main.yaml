kube_verify_kubectl: <%= [...kube_kubectl_argv, `--request-timeout=${20 * cluster_timeout_factor}s`] %>
kube_verify_retries: <%= Math.max(1, Math.ceil(cluster_verify_timeout / 2)) %>
kube_pods_are_ready: "<%= kubePodsAreDone({ kube_verify_stage: vars.kube_verify_stage, kube_verify_pods }) %>"
kube_verify_objects: <%= fromJson(vars.kube_verify_state?.stdout || '{"items":[]}').items %>
kube_verify_pods: "<%= kube_verify_objects.filter(object => object.kind === 'Pod') %>"
# The results of tasks/runtime.yaml, by node.
kube_verify_runtimes: >-
  <%= Object.fromEntries(kube_nodes.flatMap(host => hostvars[host].kube_verify_runtime ?? []).map(each => [each.node, each.driver])) %>
