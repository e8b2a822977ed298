kube_dns_request: { namespace: kube-system, kubectl: <%= kube_kubectl %>, timeout: <%= 30 * cluster_timeout_factor %> }
kube_dns_deployment: "<%= { ...kube_dns_request, resource: 'deployments', names: ['coredns'] } %>"
