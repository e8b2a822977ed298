# Runs on the servers and the etcd hosts. It changes nothing, except that it starts stopped members if etcd has no quorum.
- name: Gather the facts of the etcd hosts
  setup: { gather_timeout: <%= cluster_facts_timeout %> }
  ignore_unreachable: true
  when: kubeadm_is_etcd_host

- name: Describe the member
  set_fact: { kubeadm_etcd_member: <%= kubeadm_etcd_wanted %> }
  when: kubeadm_is_etcd_host

- import_tasks: decide.yaml

- name: Start the stopped members, and plan again
  when: kubeadm_etcd_plan.steps[0]?.action === 'wake' && !ansible_check_mode
  block:
    - include_tasks: steps.yaml
      vars: { kubeadm_etcd_actions: [wake] }

    - include_tasks: decide.yaml

- name: Check the CA of etcd in cluster_ca_dir
  kube_ca_files:
    source: <%= kubeadm_etcd_source %>
    present: "<%= kubeadm_etcd_plan.ca === null ? '' : `== etcd/ca\\n${kubeadm_etcd_plan.ca}` %>"
  run_once: true
  when: kube_has_own_cas && kubeadm_etcd_mode !== 'reset'

- name: Record the steps for the plan
  kube_plan_step: <%= kubeadmEtcdPlanned(item) %>
  loop: <%= kubeadm_etcd_plan.steps %>
  loop_control: { label: <%= item.action %> }
  when: ansible_check_mode && inventory_hostname === kubeadm_servers[0]
