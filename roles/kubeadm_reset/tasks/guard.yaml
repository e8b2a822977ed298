# With --limit, part of the cluster may remain. A server that is wiped but not removed stays in etcd as a failed member.
- name: Read the nodes and etcd members from the remaining servers
  kubeadm_cluster_info: { kubectl: <%= kubeadm_kubectl %>, etcd: <%= kubeadm_has_etcd %>, timeout: <%= 10 * cluster_timeout_factor %> }
  delegate_to: <%= item %>
  loop: <%= kubeadm_servers.filter(host => !ansible_play_hosts_all.includes(host)) %>
  run_once: true
  ignore_unreachable: true
  register: kubeadm_remaining

- name: Refuse to wipe hosts that the cluster still needs
  assert:
    that: kubeadm_reset_problem === null || toBool(vars.force ?? false)
    fail_msg: <%= kubeadm_reset_problem ?? '' %>. -e force=true resets the hosts anyway. Nothing was changed
    quiet: true
  vars:
    kubeadm_reset_problem: <%= kubeadmResetProblem({ kubeadm_remaining, kubeadm_servers, ansible_play_hosts_all, kube_addresses, hostvars }) %>
  run_once: true
