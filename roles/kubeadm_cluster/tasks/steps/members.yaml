- include_role: { name: kube_cluster, tasks_from: survey/api }
  when: kube_cluster_info === null

- name: Read the certificate requests and the NetworkPolicies
  kubeadm_status_info:
    policies: <%= kubeadm_pod_network !== 'calico' %>
    kubectl: <%= hostvars[kube_answering[0]].kubeadm_kubectl %>
    timeout: <%= 10 * cluster_timeout_factor %>
  delegate_to: <%= kube_answering[0] ?? inventory_hostname %>
  run_once: true
  when: kube_answering.length > 0
  register: kubeadm_status_info

- name: Collect the status of the etcd members
  set_fact:
    kube_status_members: >-
      <%= kubeadmStatusMembers({
        kube_answers, kubeadm_has_etcd, kubeadm_status_info, kubeadm_pod_network, kubeadm_servers, ansible_play_hosts, hostvars,
        accepts_unenforced: toBool(vars.cluster_allow_unenforced_policies ?? false)
      }) %>
  run_once: true

- name: Look for risks that the cluster has kept
  set_fact: { kube_status_risks: { plain-secrets: "<%= kubeadmKeptRisks(kubeadm_servers, hostvars, kubeadm_cluster_config, hostvars[kubeadm_servers[0]].kubeadm_encrypt_secrets ?? null) %>" } }
  run_once: true

- include_role: { name: kubeadm_etcd, tasks_from: status }
  when: kubeadm_etcd_hosts.length > 0
