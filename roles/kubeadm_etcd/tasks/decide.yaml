- import_tasks: look.yaml

- name: Plan the steps of etcd
  kubeadm_etcd_plan:
    mode: <%= kubeadm_etcd_mode %>
    survey: <%= kubeadmEtcdSurvey(kubeadm_etcd_addresses, kubeadm_servers, ansible_play_hosts, hostvars) %>
    own_ca: <%= kube_has_own_cas %>
  run_once: true
  register: kubeadm_etcd_plan
