# Reads the file that k3s_kubeconfig_old parses.
- name: Read the kubeconfig of the controller
  delegate_to: localhost
  become: false
  no_log: true
  block:
    - name: Check whether the kubeconfig exists
      stat: { path: <%= k3s_kubeconfig_path %>, follow: true }
      register: k3s_kubeconfig_stat

    - name: Read the existing kubeconfig
      slurp: { src: <%= k3s_kubeconfig_path %> }
      when: k3s_kubeconfig_stat.stat?.exists === true
      register: k3s_kubeconfig_now
