- name: Gather the facts of the etcd hosts
  setup: { gather_timeout: <%= cluster_facts_timeout %> }
  ignore_unreachable: true
  when: kubeadm_is_etcd_host

- import_tasks: look.yaml

- name: Describe the member
  set_fact: { kubeadm_etcd_member: <%= kubeadm_etcd_wanted %> }
  when: kubeadm_is_etcd_host

- name: Plan the steps of etcd
  kubeadm_etcd_plan:
    mode: <%= kubeadm_etcd_mode %>
    survey: <%= kubeadmEtcdSurvey(kubeadm_etcd_addresses, kubeadm_servers, ansible_play_hosts, hostvars) %>
    own_ca: <%= kube_has_own_cas %>
  run_once: true
  register: kubeadm_etcd_plan
