# Runs on the servers and the etcd hosts. It changes nothing, except that it starts stopped members if etcd has no quorum.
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

- name: Add the steps to the plan of the cluster
  when: kubeadm_etcd_mode === 'cluster' && kubeadm_etcd_plan.steps.length > 0
  block:
    - include_role: { name: kube_plan, tasks_from: decide }
      vars: { kube_request: "<%= kubeadmEtcdRequest(kubeadm_etcd_plan.steps, kubeadm_etcd_addresses) %>", kube_plan_stage: prepared }

    - include_role: { name: kube_plan, tasks_from: keep }
