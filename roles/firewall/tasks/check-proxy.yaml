# Runs before the table is loaded, and before an upgrade of kubeadm.
- name: Check kube-proxy against the table that restricts sources
  when:
    - kube_distribution === 'kubeadm' && vars.kubeadm_proxy_config?.mode !== undefined
    - "kubeProxyCrashesOnSets({ release: kube_release, mode: vars.kubeadm_proxy_config.mode, disabled: vars.kubeadm_cluster_config?.proxy?.disabled })"
  block:
    - name: Read the version of the nft that loads the table
      inspect:
        script: 'PATH=$PATH:/usr/sbin; if [ "$2" = planned ] || [ -e "$1" ]; then nft --version 2>/dev/null; fi; exit 0'
        argv: [<%= firewall_table_file %>, "<%= vars.firewall_table ? 'planned' : 'existing' %>"]
      register: firewall_nft_version

    - name: Check that kube-proxy can read the table
      assert:
        code: wrong-setting
        that: kubeProxyConflicts(kube_release, firewall_nft_version.stdout).length === 0
        problems: <%= kubeProxyConflicts(kube_release, firewall_nft_version.stdout) %>
        quiet: true
