k3s_verify_kubectl: [<%= k3s_binary_path %>, kubectl, --request-timeout=20s]
k3s_verify_helper: <%= k3sVerifyImage(vars) %>
k3s_pods_are_ready: <%= k3sPodsAreDone(vars) %>
k3s_verify_objects: <%= fromJson(vars.k3s_verify_state?.stdout || '{"items":[]}').items %>
k3s_verify_pods: "<%= k3s_verify_objects.filter(object => object.kind === 'Pod') %>"
