kube_verify_kubectl: <%= [...kube_kubectl_argv, '--request-timeout=20s'] %>
kube_pods_are_ready: <%= kubePodsAreDone({ kube_verify_stage, kube_verify_pods }) %>
kube_verify_objects: <%= fromJson(vars.kube_verify_state?.stdout || '{"items":[]}').items %>
kube_verify_pods: "<%= kube_verify_objects.filter(object => object.kind === 'Pod') %>"
