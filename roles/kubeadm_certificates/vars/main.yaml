kubeadm_expiry_options: { now: <%= facts.time.epoch %>, minDays: <%= Number(vars.min_days ?? 0) %>, all: <%= toBool(vars.all ?? false) %> }
kubeadm_expiry: <%= kubeadmExpiry(ansible_play_hosts, hostvars, kubeadm_expiry_options) %>
kubeadm_has_expired: <%= kubeadm_expiry.expired.includes(inventory_hostname) %>
kubeadm_renewal: <%= kubeadmRenewal(inventory_hostname, kubeadm_has_expired) %>
# A server that has the CA's key.
kubeadm_signer: "<%= kube_is_server ? inventory_hostname : kube_api_host ?? kubeadm_servers.find(host => kube_state.hosts[host]?.role) ?? kubeadm_servers[0] %>"
