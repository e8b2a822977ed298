kube_verify_kubectl: <%= [...kube_kubectl_argv, `--request-timeout=${20 * cluster_timeout_factor}s`] %>
kube_verify_retries: <%= Math.max(1, Math.ceil(cluster_verify_timeout / 2)) %>
kube_verify_objects: <%= fromJson(vars.kube_verify_state?.stdout || '{"items":[]}').items %>
kube_verify_pods: "<%= kube_verify_objects.filter(object => object.kind === 'Pod') %>"
