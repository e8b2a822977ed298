# Writes k3s_kubeconfig_new.kubeconfig. Requires read.yaml to have run.
- name: Write the kubeconfig of the controller
  delegate_to: localhost
  become: false
  block:
    - name: Create the kubeconfig directory
      file: { path: <%= dirname(k3s_kubeconfig_path) %>, state: directory }
      register: kube_kubeconfig_directory

    - name: Write the kubeconfig
      copy:
        content: <%= kubeKubeconfigText(k3s_kubeconfig_now.text ?? '', k3s_kubeconfig_new.kubeconfig) %>
        dest: <%= k3s_kubeconfig_path %>
        mode: '0600'
        follow: true
        backup: true
      no_log: true
      when: toYaml(k3s_kubeconfig_new.kubeconfig) !== toYaml(k3s_kubeconfig_old)

    - name: Restrict the kubeconfig to its owner
      file: { path: <%= k3s_kubeconfig_path %>, mode: '0600' }
      when: k3s_kubeconfig_stat.stat?.exists === true

    - name: Keep the kubeconfig out of git
      kube_ignore_keys: { path: <%= k3s_kubeconfig_path %>, layout: "<%= kube_kubeconfig_directory.changed ? 'new' : 'kubeconfigs' %>" }

    - name: Name the kubeconfig
      set_summary: { title: Kubeconfig, lines: ['<%= k3s_kubeconfig_path %> has the context <%= k3s_kubeconfig_new.context %>'] }
      when: "!ansible_check_mode && Boolean(k3s_kubeconfig_new.context)"

    - name: Warn about the name of the context
      set_summary: { title: Warning about the kubeconfig, lines: [<%= k3s_kubeconfig_new.warning %>] }
      when: (k3s_kubeconfig_new.warning ?? null) !== null
