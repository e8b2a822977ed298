- include_role: { name: kube_survey, tasks_from: api }
  when: kube_cluster_info === null

- name: Collect the status of the etcd members
  set_fact:
    kube_status_members: <%= kubeadmStatusMembers({ kube_answers, kubeadm_has_etcd, kubeadm_servers, ansible_play_hosts, hostvars }) %>
  run_once: true

- include_role: { name: kubeadm_etcd, tasks_from: status }
  when: kubeadm_etcd_hosts.length > 0
