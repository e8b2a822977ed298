# A node is Ready as soon as it has a CNI configuration file. Only a running pod proves that the network works.
- name: Wait for CoreDNS
  block:
    - name: Wait until CoreDNS runs
      script: dns.sh <%= kubeadm_kubectl_argv.map(quote).join(' ') %> --request-timeout=<%= 30 * cluster_timeout_factor %>s
      delegate_to: <%= kubeadm_api_host %>
      run_once: true
      changed_when: false
      failed_when: false
      until: kubeadm_dns.rc === 0
      retries: <%= Math.floor(kubeadm_timeout / 2) %>
      delay: 2
      register: kubeadm_dns

    - name: Check that CoreDNS runs
      assert:
        code: cluster-dns
        that: kubeadm_dns.rc === 0
        fail_msg: "no pod of CoreDNS runs after <%= kubeadm_timeout %> s: <%= kubeadm_dns.stderr || 'see kubectl describe pods --namespace kube-system' %>"
        quiet: true
      run_once: true
  always:
    - include_role: { name: kube_plan, tasks_from: checks/failed }
      vars: { kube_failed_check: dns }
      when: vars.kubeadm_dns?.rc !== 0 && inventory_hostname === ansible_play_hosts_all[0]
