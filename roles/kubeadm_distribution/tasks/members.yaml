- include_role: { name: kubeadm_cluster, tasks_from: query }

- name: Collect the status of the etcd members
  set_fact:
    kube_status_members: <%= kubeadmStatusMembers({ kubeadm_answers, kubeadm_has_etcd, kubeadm_servers, ansible_play_hosts, hostvars }) %>
  run_once: true
