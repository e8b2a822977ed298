# The results of tasks/runtime.yaml, by node.
kube_verify_runtimes: >-
  <%= Object.fromEntries(kube_nodes.flatMap(host => hostvars[host].kube_verify_runtime ?? []).map(each => [each.node, each.driver])) %>
