- name: Read the kubeconfig of the server
  slurp: { src: <%= kube_paths.kubeconfig %> }
  no_log: true
  failed_when: k3s_admin_file.failed && !ansible_check_mode
  register: k3s_admin_file

- name: Add the cluster to the kubeconfig of the controller
  delegate_to: localhost
  become: false
  no_log: true
  when: k3s_admin_file.text !== undefined
  block:
    - name: Create the directory of the kubeconfig
      file: { path: <%= dirname(kubeconfig) %>, state: directory }

    - name: Check whether there is a kubeconfig
      stat: { path: <%= kubeconfig %>, follow: true }
      register: k3s_kubeconfig_stat

    - name: Read the present kubeconfig
      slurp: { src: <%= kubeconfig %> }
      when: k3s_kubeconfig_stat.stat?.exists === true
      register: k3s_kubeconfig_now

    - name: Add the cluster to its data
      k3s_kubeconfig:
        name: <%= cluster_context %>
        server: <%= k3s_url %>
        admin: <%= fromYaml(k3s_admin_file.text) %>
        present: <%= k3s_kubeconfig_old %>
        use: <%= use_context %>
      register: k3s_kubeconfig_new

    - name: Write the kubeconfig
      copy:
        content: "<%= toYaml(k3s_kubeconfig_new.kubeconfig) + '\\n' %>"
        dest: <%= kubeconfig %>
        mode: '0600'
        follow: true
        backup: true
      when: toYaml(k3s_kubeconfig_new.kubeconfig) !== toYaml(k3s_kubeconfig_old)

    - name: Restrict the kubeconfig to its owner
      file: { path: <%= kubeconfig %>, mode: '0600' }
      when: k3s_kubeconfig_stat.stat?.exists === true
