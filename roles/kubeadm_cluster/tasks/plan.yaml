- include_role: { name: kubeadm_addons, tasks_from: fetch }
  when: kubeadm_mode === 'cluster' && ['flannel', 'calico'].includes(kubeadm_pod_network)

- import_tasks: wake.yaml

- include_role: { name: kubeadm_adopt, tasks_from: check }
  when: facts.kubeadm.foreign

- name: Plan the steps
  kubeadm_plan:
    mode: <%= kubeadm_mode %>
    hosts: <%= kubeadmPlannedHosts({ kubeadm_nodes, ansible_play_hosts, hostvars }) %>
    servers: <%= kubeadm_servers %>
    joinable: <%= vars.kubeadm_selected ?? null %>
    answers: <%= kubeadm_answers %>
    etcd: <%= kubeadm_has_etcd %>
    at_once: <%= cluster_agents_at_once %>
    force: <%= toBool(vars.force ?? false) %>
  run_once: true
  register: kubeadm_plan

- include_role: { name: kube_volumes, tasks_from: joining }
  vars: { kube_volumes_host: <%= kubeadm_api_host %> }
  when: "!kubeadm_is_joined && facts.kubeadm.ca === null && kubeadm_answers.some(answer => answer.nodes.some(node => node.name === kubeadm_node_name))"

- include_role: { name: kubeadm_addons, tasks_from: helm }
  when: kubeadm_plan.init.includes(inventory_hostname) && (vars.cluster_charts ?? []).length > 0
