- name: Wait until the kubelet reports to the restored cluster
  k8s_wait:
    node: <%= kubeadm_node_name %>
    ready: true
    without_network: true
    since: <%= kubeadm_restored.began %>
    kubectl: <%= kubeadm_kubectl %>
    timeout: <%= kubeadm_timeout %>
  delegate_to: <%= kubeadm_servers[0] %>
  when: "!ansible_check_mode"

- name: Record the end of the restore
  kubeadm_step: { after: { begun: null }, installation: <%= kubeadm_installation %> }

- include_role: { name: kubeadm_node, tasks_from: addons/network }
  vars: { kubeadm_ready_since: <%= kubeadm_restored.began %> }
  when: "!ansible_check_mode"

- name: Give the pods the restored subnet of the node
  kubeadm_step: { src: subnet.sh, argv: [<%= kubeadm_pod_network %>], installation: <%= kubeadm_installation %> }
  when: "['bridge', 'flannel'].includes(kubeadm_pod_network)"

- name: Show nodes that are not in the inventory
  debug: { msg: "the backup has nodes that this run has not restored: <%= kubeadm_stale.join(', ') %>. To remove those that are not in the inventory, add <%= tsplayOption('prune', true, 'scale') %> to <%= tsplayCommand('scale') %>" }
  vars:
    kubeadm_stale: <%= kube_answers[0].nodes.map(node => node.name).filter(name => !ansible_play_hosts.some(host => hostvars[host].kubeadm_node_name === name)) %>
  run_once: true
  when: ["!ansible_check_mode", kubeadm_stale.length > 0]
