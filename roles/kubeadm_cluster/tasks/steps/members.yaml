- include_role: { name: kube_cluster, tasks_from: survey/api }
  when: kube_cluster_info === null

- name: Read the certificate requests of the kubelets
  command: { argv: "<%= [...hostvars[kube_answering[0]].kubeadm_kubectl_argv, ...kubeadm_request_query] %>" }
  vars:
    kubeadm_request_query:
      - get
      - certificatesigningrequests
      - --field-selector=spec.signerName=kubernetes.io/kubelet-serving
      - '--output=jsonpath={range .items[*]}{.metadata.creationTimestamp} {.metadata.name} {.spec.username} {.status.conditions[*].type}{"\n"}{end}'
      - --request-timeout=<%= 10 * cluster_timeout_factor %>s
  delegate_to: <%= kube_answering[0] ?? inventory_hostname %>
  run_once: true
  check_mode: false
  changed_when: false
  failed_when: false
  when: kube_answering.length > 0
  register: kubeadm_requests

- name: List the NetworkPolicies
  command: { argv: "<%= [...hostvars[kube_answering[0]].kubeadm_kubectl_argv, ...kubeadmPolicyQuery(), `--request-timeout=${10 * cluster_timeout_factor}s`] %>" }
  delegate_to: <%= kube_answering[0] ?? inventory_hostname %>
  run_once: true
  check_mode: false
  changed_when: false
  failed_when: false
  when: kube_answering.length > 0 && kubeadm_pod_network !== 'calico'
  register: kubeadm_policies

- name: Collect the status of the etcd members
  set_fact:
    kube_status_members: >-
      <%= kubeadmStatusMembers({
        kube_answers, kubeadm_has_etcd, kubeadm_requests, kubeadm_policies, kubeadm_pod_network, kubeadm_servers, ansible_play_hosts, hostvars,
        accepts_unenforced: toBool(vars.cluster_allow_unenforced_policies ?? false)
      }) %>
  run_once: true

- name: Look for risks that the cluster has kept
  set_fact: { kube_status_risks: { plain-secrets: "<%= kubeadmKeptRisks(kubeadm_servers, hostvars, kubeadm_cluster_config, hostvars[kubeadm_servers[0]].kubeadm_encrypt_secrets ?? null) %>" } }
  run_once: true

- include_role: { name: kubeadm_etcd, tasks_from: status }
  when: kubeadm_etcd_hosts.length > 0
