- name: Start a server with its previous files
  delegate_to: <%= kube_resumed.host %>
  block:
    - name: Restart k3s
      k3s_start:
        unit: <%= k3s_unit %>
        data_dir: <%= hostvars[kube_resumed.host].k3s_data_dir %>
        restart: true
        timeout: <%= vars.k3s_start_timeout ?? 600 * cluster_timeout_factor %>

    - name: Wait for its API
      k8s_wait: { api: true, kubectl: "<%= hostvars[kube_resumed.host].k3s_kubectl %>", timeout: <%= vars.k3s_ready_timeout ?? 300 * cluster_timeout_factor %> }

    # The mark of a checkpoint is the digest of its files.
    - name: Record the loaded files
      copy: { content: "<%= kube_resumed.mark + '\\nready\\n' %>", dest: '<%= k3s_config_dir %>/.tsplay-loaded', mode: '0600' }
      diff: false
      when: kube_resumed.mark !== 'adoption'

    - name: Record that another installer has written the files
      file: { path: '<%= k3s_config_dir %>/.tsplay-loaded', state: absent }
      when: kube_resumed.mark === 'adoption'
