kubeadm_expiry_options: { now: <%= facts.time.epoch %>, minDays: <%= Number(vars.min_days ?? 0) %>, all: <%= toBool(vars.all ?? false) %> }
kubeadm_expiry: <%= kubeadmExpiry([...ansible_play_hosts, ...kubeadm_etcd_hosts], hostvars, kubeadm_expiry_options) %>
kubeadm_has_expired: <%= kubeadm_expiry.expired.includes(inventory_hostname) %>
kubeadm_renewal: <%= kubeadmRenewal(inventory_hostname, kubeadm_has_expired, kubeadm_has_external_ca) %>
