k3s_verify_kubectl: [<%= k3s_binary_path %>, kubectl, --request-timeout=20s]
k3s_verify_helper: >-
  <%= k3sVerifyImage({ k3s_server_settings, k3s_verify_storage: vars.k3s_verify_storage, k3s_verify_nodes: vars.k3s_verify_nodes }) %>
k3s_pods_are_ready: <%= k3sPodsAreDone({ k3s_verify_stage, k3s_verify_pods }) %>
k3s_verify_objects: <%= fromJson(vars.k3s_verify_state?.stdout || '{"items":[]}').items %>
k3s_verify_pods: "<%= k3s_verify_objects.filter(object => object.kind === 'Pod') %>"
