- import_role: { name: kube_cluster, tasks_from: ownership/read }

- name: Check that the host is a server
  assert:
    code: not-adoptable
    that: kubeServerProblem(inventory_hostname, kube_installation) === null
    fail_msg: <%= kubeServerProblem(inventory_hostname, kube_installation) ?? '' %>
    quiet: true

- name: Set the distribution
  set_fact:
    distribution: "<%= kube_installation.k3s.role === null ? 'kubeadm' : 'k3s' %>"
    kube_keeps_settings: true
