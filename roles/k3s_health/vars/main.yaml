# The node list from each server that responded. Also available in later plays.
k3s_health_answers: <%= k3sHealthAnswers({ k3s_servers, hostvars }) %>
k3s_answering: <%= k3s_servers.filter(host => k3s_health_answers[host] !== undefined) %>
# A server whose API responds, preferably this host.
k3s_api_host: "<%= k3s_answering.includes(inventory_hostname) ? inventory_hostname : k3s_answering[0] ?? null %>"
# The former name of k3s_api_host.
k3s_speaker: <%= k3s_api_host %>
k3s_known_nodes: >-
  <%= k3s_api_host === null ? [] : fromJson(k3s_health_answers[k3s_api_host]).items %>
k3s_known_node: <%= k3s_known_nodes.find(node => node.metadata.name === k3s_node_name) ?? null %>
# A responding server that runs the API itself. An etcd-only server proxies to another server and cannot list the etcd members.
k3s_answering_api_host: >-
  <%= [k3s_api_host, ...k3s_answering].find(host => k3s_api_servers.includes(host)) ?? k3s_kubectl_host %>
