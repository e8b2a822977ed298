- name: List the agentless etcd members
  k3s_cluster_info: { kubectl: <%= k3s_kubectl %>, port: <%= k3s_listen_port %>, agentless: true, timeout: <%= 10 * cluster_timeout_factor %> }
  delegate_to: <%= k3s_api_servers.find(host => kube_status_running.includes(host)) ?? k3s_kubectl_host %>
  run_once: true
  when: k3s_has_agentless_members && kube_status_answered !== null
  register: kube_status_members

- name: Look for risks that the cluster has kept
  set_fact: { kube_status_risks: "<%= k3sKeptRisks(k3s_servers, k3s_agents, hostvars) %>" }
  run_once: true

- name: Look for a snapshot to restore
  when: kube_is_server && kube_status_answered === null && k3s_server_settings['etcd-s3'] === true
  block:
    - include_role: { name: k3s_cluster, tasks_from: s3/list }

    - name: Note the newest snapshot in S3
      set_fact: { kube_status_snapshot: "<%= { time: k3sNewestUpload(k3s_bucket_listing.objects ?? []), has_token: k3s_token_given, token_prefix: k3sOrphansTokenPrefix(kube_spec, kube_state, hostvars) } %>" }
      run_once: true
