# Reads the file that k3s_kubeconfig_old parses.
- name: Read the kubeconfig of the controller
  delegate_to: localhost
  become: false
  when: "!kube_prints_kubeconfig"
  block:
    - name: Check that git does not track the kubeconfig
      kube_check_untracked: { path: <%= k3s_kubeconfig_path %> }

    - name: Check whether the kubeconfig exists
      stat: { path: <%= k3s_kubeconfig_path %>, follow: true }
      register: k3s_kubeconfig_stat

    - name: Read the existing kubeconfig
      slurp: { src: <%= k3s_kubeconfig_path %> }
      when: k3s_kubeconfig_stat.stat?.isreg === true
      no_log: true
      register: k3s_kubeconfig_now

    - name: Check that the file is a kubeconfig
      assert:
        code: local-file
        that: k3s_kubeconfig_problem === null
        fail_msg: "<%= k3s_kubeconfig_path %> is not a kubeconfig, so it is left alone: <%= k3s_kubeconfig_problem ?? '' %>"
        setting: kubeconfig
        remedies: ["Name another file with <%= tsplayOption('kubeconfig', 'FILE') %>"]
        quiet: true
