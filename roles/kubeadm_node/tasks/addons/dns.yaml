# A node is Ready as soon as it has a CNI configuration file. Only a running pod proves that the network works.
- name: Wait for CoreDNS
  block:
    - name: Wait until CoreDNS runs
      kubeadm_dns: { wait: <%= kubeadm_timeout %>, kubectl: <%= kubeadm_kubectl %>, timeout: <%= 30 * cluster_timeout_factor %> }
      delegate_to: <%= kubeadm_api_host %>
      run_once: true
      register: kubeadm_dns

    - name: Check that CoreDNS runs
      assert:
        code: cluster-dns
        that: kubeadm_dns.problem === null
        fail_msg: "no pod of CoreDNS runs after <%= kubeadm_timeout %> s: <%= kubeadm_dns.problem ?? '' %>"
        quiet: true
      run_once: true
  always:
    - include_role: { name: kube_plan, tasks_from: checks/failed }
      vars: { kube_failed_check: dns }
      when: vars.kubeadm_dns?.problem !== null && inventory_hostname === ansible_play_hosts_all[0]
