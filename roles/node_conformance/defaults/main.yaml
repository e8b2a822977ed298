conformance_image: registry.k8s.io/node-test:0.2
conformance_focus: null
conformance_skip: null
conformance_args: ''
conformance_results: conformance
conformance_timeout: <%= 3600 * (vars.cluster_timeout_factor ?? 1) %>
