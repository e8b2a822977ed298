kube_dns_kubectl: <%= [...kube_kubectl_argv, '--namespace=kube-system', `--request-timeout=${30 * cluster_timeout_factor}s`] %>
kube_dns_ratio: <%= Number(hostvars[kube_servers[0]].cluster_dns_nodes_per_replica) %>
kube_dns_plan: <%= kubeDnsPlan(vars.kube_dns_read.stdout_lines ?? [], kube_dns_ratio) %>
kube_dns_is_unchecked: <%= kubeDnsIsUnchecked(vars.kube_dns_read.stdout_lines ?? []) %>
kube_dns_annotate: <%= [...kube_dns_kubectl, 'annotate', 'deployment/coredns', '--overwrite'] %>
