- import_tasks: firewall.yaml

- import_tasks: steps.yaml
  vars: { kubeadm_etcd_actions: [stop, restore] }
