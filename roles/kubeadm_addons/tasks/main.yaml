- include_role: { name: kube_survey, tasks_from: api }
  when: vars.kube_nodes_are_current !== true

- name: Install the network and the addons
  when: kube_answering.length > 0 || !ansible_check_mode
  block:
    - include_tasks: bridge.yaml
      when: kubeadm_pod_network === 'bridge'

    - include_role: { name: kube_node }
      vars: { kube_nodes_are_current: true }

    - include_tasks: plugin.yaml
      when: kubeadm_default_manifests[kubeadm_pod_network] !== undefined

    # The role kube_addons must not see cluster_charts, which it would give to the Helm controller of k3s.
    - name: List the charts
      set_fact: { kubeadm_release_lines: <%= kubeReleaseLines(kubeadm_charts) %> }
      run_once: true

    - include_role: { name: kube_addons, tasks_from: objects }
      vars:
        cluster_charts: null
        k3s_traefik_values: null
        k3s_addons_speaker: <%= kubeadm_api_host %>
        k3s_addons_dir: <%= inventory_dir %>
        k3s_addons_others: <%= kubeadm_release_lines %>
        k3s_addons_helm: { kubeconfig: /etc/kubernetes/admin.conf, binary_path: <%= kubeadm_helm %> }
        k3s_addons_prunes: <%= vars.kubeadm_prunes === true %>
      when: inventory_hostname === ansible_play_hosts[0]

    - name: Install the charts
      helm: <%= kubeadmChart(item, kubeadm_helm) %>
      loop: <%= kubeadm_charts %>
      loop_control: { label: <%= item.name %> }
      delegate_to: <%= kubeadm_api_host %>
      run_once: true

    - import_tasks: ready.yaml

    - include_tasks: dns.yaml
      when: kubeadm_may_have_network && !ansible_check_mode
