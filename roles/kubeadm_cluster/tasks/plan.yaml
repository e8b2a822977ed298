- include_role: { name: kubeadm_node, tasks_from: addons/fetch }
  when: kubeadm_mode === 'cluster' && ['flannel', 'calico'].includes(kubeadm_pod_network)

- include_role: { name: firewall, tasks_from: check-proxy }
  when: kubeadm_mode === 'upgrade' && kubeadm_proxy_config.mode === 'nftables'

- import_tasks: wake.yaml

- include_role: { name: kubeadm_cluster, tasks_from: adopt/check }
  when: facts.kubeadm.foreign

- name: Compare the nodes with the inventory
  kubeadm_plan:
    mode: <%= kubeadm_mode %>
    hosts: <%= kubeadmHostsInRun(kubeadm_nodes, ansible_play_hosts, hostvars) %>
    servers: <%= kubeadm_servers %>
    joinable: <%= vars.kubeadm_selected ?? null %>
    answers: <%= kube_answers %>
    etcd: <%= kubeadm_has_etcd %>
    etcd_hosts: <%= kubeadm_has_etcd_hosts %>
    force: <%= toBool(vars.force ?? false) %>
    rebuilds: <%= groups.kube_rebuilt !== undefined %>
  run_once: true
  register: kubeadm_plan

- name: Warn of servers without a shared address
  kube_plan_extras:
    code: fixed-endpoint
    warnings:
      - >-
        all nodes will reach the API only through <%= kube_endpoint_server %>, and that address cannot change later.
        To survive the loss of that server, set api_vip, or a load balancer as api_endpoint, now
  run_once: true
  when: kubeadm_plan.init.length > 0 && kubeadm_servers.length > 1 && kube_endpoint_server !== null

- include_tasks: addons.yaml
  when: kubeadm_plan.answer !== null && kubeadm_plan.upload.length + kubeadm_plan.upgrade.length > 0

- include_role: { name: kube_plan, tasks_from: decide }
  vars: { kube_request: { converges: true, phases: <%= kubeadm_plan.phases %> } }
  when: kubeadm_mode !== 'scale'

- include_role: { name: kube_plan, tasks_from: joins }
  vars: { kube_joins: <%= kubeadm_plan.phases %> }
  when: kubeadm_mode === 'scale'

- include_role: { name: kubeadm_node, tasks_from: addons/helm }
  when: kubeadm_plan.init.includes(inventory_hostname) && (vars.cluster_charts ?? []).length > 0
