# Executes the plan of cluster.yaml. A member leaves while the firewalls still admit it.
- import_tasks: prepare.yaml

- import_tasks: steps.yaml
  vars: { kubeadm_etcd_actions: [leave] }

- include_tasks: firewall.yaml
  when: kubeadm_is_etcd_host

- import_tasks: steps.yaml
  vars: { kubeadm_etcd_actions: [create, join, restart] }
